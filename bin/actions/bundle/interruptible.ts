import type { ExitCode } from '../../../core/fault.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import type { World } from '../../session/world.ts';

/** Runs a command that has no plan with a signal that Ctrl-C aborts. A failure after that is exit code 130. */
export const interruptible = (world: World, work: (signal: AbortSignal) => Promise<ExitCode>): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    try {
      return await work(interrupt.signal);
    } catch (thrown) {
      if (interrupt.signal.aborted) return 130;
      throw thrown;
    } finally {
      removeHandler();
    }
  });
