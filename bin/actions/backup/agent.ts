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

/** Interval between drift checks, which read the full machine config of every machine. */
const compareEvery: Millis = minutes(60);
/** How long the rack must be idle before the agent resumes: one command is often followed by another. */
const quietFor: Millis = seconds(10);

/** Runs the agent until it is interrupted. It yields the rack lock to any other command and resumes afterwards. */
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

/** Returns a poll function that reports `status` plus the last hourly `diff`. Each poll rereads the rack file. */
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
