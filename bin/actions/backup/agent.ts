import { checkDrift, checkStatus, driftLines, runAgent } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { StatusLine } from '../../../core/status-line.ts';
import { type Millis, minutes, seconds } from '../../../core/values/millis.ts';
import type { Cli } from '../../session/cli.ts';
import { findState } from '../../session/paths/find-state.ts';
import { quoteArgument } from '../../session/printing/quote-argument.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { World } from '../../session/world.ts';
import { statusJob } from '../inspect/status.ts';

/** Interval between drift checks, which read the full machine config of every machine. */
const driftCheckInterval: Millis = minutes(60);
/** How long the rack must be idle before the agent resumes: one command is often followed by another. */
const idleBeforeResume: Millis = seconds(10);

/** Runs the agent until it is interrupted. It yields the rack lock to any other command and resumes afterwards. */
export async function agent(path: string, flags: RackFlags, { world, typed }: Cli): Promise<ExitCode> {
  const interrupt = new AbortController();
  const removeHandler = world.onInterrupt(() => interrupt.abort());
  const isInterrupted = () => interrupt.signal.aborted;
  const pollStatus = createStatusPoller(path, flags, world);
  try {
    for (;;) {
      const exitCode = await runRackCommand(
        { path, flags: { ...flags, tui: false }, command: typed, readOnly: false, isAgent: true },
        world,
        (options) => runAgent({ ...options, poll: pollStatus }, world),
      );
      const hasYielded = exitCode === 0 || exitCode === 5;
      if (isInterrupted() || !hasYielded) return exitCode;
      await waitUntilIdle(await findState(path, flags, world), world, interrupt.signal);
      if (isInterrupted()) return 0;
    }
  } finally {
    removeHandler();
  }
}

async function waitUntilIdle(stateDirectory: string, world: World, signal: AbortSignal): Promise<void> {
  const { clock } = world;
  let idleSince = clock.monotonic();
  while (!signal.aborted && clock.monotonic() - idleSince < idleBeforeResume) {
    await clock.sleep(seconds(1), signal);
    if ((await world.writerOf(stateDirectory)) !== undefined) idleSince = clock.monotonic();
  }
}

/** Returns a poll function that reports `status` plus the last hourly `diff`. Each poll rereads the rack file. */
function createStatusPoller(path: string, flags: Pick<RackFlags, 'state'>, world: World) {
  let drift: readonly StatusLine[] = [];
  let comparedAt: Millis | undefined;
  return async () => {
    const job = await statusJob(path, flags, world);
    const lines = await checkStatus(job, world);
    if (comparedAt === undefined || world.clock.monotonic() - comparedAt >= driftCheckInterval) {
      const stateDirectory = await findState(path, flags, world);
      drift = driftLines(
        await checkDrift({ ...job, stateDirectory }, world),
        `rackwright diff ${quoteArgument(path)}`,
        drift,
      );
      comparedAt = world.clock.monotonic();
    }
    return [...lines, ...drift];
  };
}
