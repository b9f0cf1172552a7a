import type { Emit } from '../../../core/event.ts';
import { type ExitCode, faultFrom, viewOf } from '../../../core/fault.ts';
import { chooseRenderer, createRenderer, type Metrics } from '../../../ui/index.ts';
import type { World } from '../world.ts';

export interface EventOutput {
  readonly emit: Emit;
  /** Reports the fault that ends the process, and returns its exit code. */
  fail(thrown: unknown): ExitCode;
  close(): Promise<void>;
}

/** Prints the events of a long-lived process as plain lines or JSON, and counts them in its metrics. */
export function openEventOutput(output: 'text' | 'json', metrics: Pick<Metrics, 'show'>, world: World): EventOutput {
  const { clock, env, out, err, input, talk } = world;
  const choice = chooseRenderer({ isTty: out.isTTY === true, output, noTui: true, env });
  const renderer = createRenderer({ ...choice, out, err, input, clock, isVerbose: talk.verbose === true });
  const emit: Emit = (event) => {
    const stamped = { ...event, at: clock.now().toISOString() };
    if (talk.quiet !== true || output === 'json' || event.type === 'run.finished') renderer.show(stamped);
    metrics.show(stamped);
  };
  return {
    emit,
    fail(thrown) {
      const fault = faultFrom(thrown);
      emit({ type: 'run.finished', outcome: 'not started', exitCode: fault.exitCode, fault: viewOf(fault) });
      return fault.exitCode;
    },
    close: () => renderer.close(),
  };
}
