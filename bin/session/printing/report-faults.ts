import { type ExitCode, faultFrom, viewOf } from '../../../core/fault.ts';
import { printable, renderFault } from '../../../ui/index.ts';
import type { World } from '../world.ts';
import { plainStyleOf } from './print-lines.ts';
import { renderCause } from './render-cause.ts';

/** Runs a command that has no plan to display. Data goes to stdout; a fault goes to stderr and sets the exit code. */
export async function reportFaults(
  world: Pick<World, 'err' | 'env' | 'talk'>,
  work: () => Promise<ExitCode>,
): Promise<ExitCode> {
  try {
    return await work();
  } catch (thrown) {
    const fault = faultFrom(thrown);
    const style = plainStyleOf(world);
    const cause = world.talk.verbose === true ? renderCause(fault) : [];
    for (const line of [...renderFault(viewOf(fault)), ...cause]) world.err.write(`${printable(line, style)}\n`);
    return fault.exitCode;
  }
}
