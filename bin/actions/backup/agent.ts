import { checkDifferences, checkStatus, driftLines, runAgent } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { Cli } from '../../session/cli.ts';
import { findState } from '../../session/paths/find-state.ts';
import { quoteArgument } from '../../session/printing/quote-argument.ts';
import { onRack, type RackFlags } from '../../session/rack/on-rack.ts';
import type { World } from '../../session/world.ts';
import { statusJob } from '../inspect/status.ts';

/** All machines are asked for their whole config. */
const compareEvery: Millis = minutes(60);
/** Somebody who has finished one command mostly has another. */
const quietFor: Millis = seconds(10);

/** Looks after a cluster until it is told to leave; steps aside whenever another command works on the rack, and comes back. */
export async function agent(path: string, flags: RackFlags, { world, typed }: Cli): Promise<ExitCode> {
  const leaving = new AbortController();
  const forget = world.onInterrupt(() => leaving.abort());
  const isLeaving = () => leaving.signal.aborted;
  const look = looker(path, flags, world);
  try {
    for (;;) {
      const exitCode = await onRack(
        { path, flags: { ...flags, tui: false }, command: typed, readOnly: false, isAgent: true },
        world,
        (options) => runAgent({ ...options, look }, world),
      );
      const isAside = exitCode === 0 || exitCode === 5;
      if (isLeaving() || !isAside) return exitCode;
      await waitUntilIdle(await findState(path, flags, world), world, leaving.signal);
      if (isLeaving()) return 0;
    }
  } finally {
    forget();
  }
}

async function waitUntilIdle(stateDirectory: string, world: World, signal: AbortSignal): Promise<void> {
  const { clock } = world;
  let idleSince = clock.monotonic();
  while (!signal.aborted && clock.monotonic() - idleSince < quietFor) {
    await clock.sleep(seconds(1), signal);
    if ((await world.writerOf(stateDirectory)) !== undefined) idleSince = clock.monotonic();
  }
}

/** What `status` says, with what `diff` said within the last hour. The rack file is read again each time. */
function looker(path: string, flags: Pick<RackFlags, 'state'>, world: World) {
  let drift: readonly StatusLine[] = [];
  let comparedAt: Millis | undefined;
  return async () => {
    const job = await statusJob(path, flags, world);
    const lines = await checkStatus(job, world);
    if (comparedAt === undefined || world.clock.monotonic() - comparedAt >= compareEvery) {
      const stateDirectory = await findState(path, flags, world);
      drift = driftLines(
        await checkDifferences({ ...job, stateDirectory }, world),
        `rackwright diff ${quoteArgument(path)}`,
      );
      comparedAt = world.clock.monotonic();
    }
    return [...lines, ...drift];
  };
}
