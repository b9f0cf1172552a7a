import { runAgent } from '../../../agent/index.ts';
import type { Emit } from '../../../core/event.ts';
import { type ExitCode, Fault } from '../../../core/fault.ts';
import { hasBootImage } from '../../../core/rack-spec/keys/boot.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { runServe } from '../../../rack/index.ts';
import { createMetrics, type Metrics } from '../../../ui/index.ts';
import type { Cli } from '../../session/cli.ts';
import { openEventOutput } from '../../session/printing/event-output.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';
import { serveMetrics } from '../../session/serve-metrics.ts';
import type { World } from '../../session/world.ts';
import { statusJobOf } from '../inspect/status.ts';

/** How long the rack must be idle before the boot server resumes: one command is often followed by another. */
const idleBeforeResume: Millis = seconds(10);

/**
 * Runs the agent until it is interrupted. Only its boot server holds the rack lock and yields to other commands;
 * monitoring, metrics and backups go on meanwhile.
 */
export async function agent(path: string, flags: RackFlags, cli: Cli): Promise<ExitCode> {
  const { world } = cli;
  const ended = new AbortController();
  const removeHandler = world.onInterrupt(() => ended.abort());
  const metrics = createMetrics();
  const output = openEventOutput(flags.output, metrics, world);
  const held = new AsyncDisposableStack();
  held.defer(removeHandler);
  held.defer(() => output.close());
  try {
    const { stateDirectory, rackFile } = await loadRack(path, flags, world);
    const lock = await waitForOtherAgent(stateDirectory, world, ended.signal);
    if (lock === undefined) return 0;
    held.defer(() => lock.release());
    const listener = flags.metrics && (await serveMetrics(metrics, flags.metrics, world.network));
    held.defer(() => listener?.close());
    const [exitCode = 0] = await Promise.all([
      hasBootImage(rackFile.spec.boot)
        ? serveBoots({ path, flags, stateDirectory, metrics }, cli, ended.signal).finally(() => ended.abort())
        : undefined,
      monitor({ path, flags, metrics, emit: output.emit }, world, ended.signal),
    ]);
    return exitCode;
  } catch (thrown) {
    return output.fail(thrown);
  } finally {
    await held.disposeAsync();
  }
}

interface AgentRun {
  readonly path: string;
  readonly flags: RackFlags;
  readonly metrics: Metrics;
}

function monitor({ path, flags, metrics, emit }: AgentRun & { emit: Emit }, world: World, signal: AbortSignal) {
  const load = async () => {
    const place = await loadRack(path, flags, world);
    return { place, job: statusJobOf(place, path, flags, world) };
  };
  return runAgent({ load, onState: metrics.setState, emit, signal }, world);
}

async function serveBoots(
  { path, flags: { metrics: _, ...flags }, stateDirectory, metrics }: AgentRun & { stateDirectory: string },
  { world, typed }: Cli,
  signal: AbortSignal,
): Promise<ExitCode> {
  const isInterrupted = () => signal.aborted;
  while (!isInterrupted()) {
    const exitCode = await runRackCommand(
      { path, flags: { ...flags, tui: false }, command: typed, readOnly: false, isAgent: true, metrics },
      world,
      (options) => runServe(options, world),
    );
    const hasYielded = exitCode === 0 || exitCode === 5;
    if (isInterrupted() || !hasYielded) return exitCode;
    await waitUntilIdle(stateDirectory, world, signal);
  }
  return 0;
}

/** A second agent on the same state stands by, so that nothing is backed up or reported twice. */
async function waitForOtherAgent(stateDirectory: string, world: World, signal: AbortSignal) {
  await world.files.makeDirectory(`${stateDirectory}/agent`, 0o700);
  while (!signal.aborted) {
    try {
      return await world.lock(`${stateDirectory}/agent`);
    } catch (thrown) {
      if (!(thrown instanceof Fault) || thrown.code !== 'platform/held-by-another') throw thrown;
      await world.clock.sleep(idleBeforeResume, signal);
    }
  }
  return undefined;
}

async function waitUntilIdle(stateDirectory: string, world: World, signal: AbortSignal): Promise<void> {
  const { clock } = world;
  let idleSince = clock.monotonic();
  while (!signal.aborted && clock.monotonic() - idleSince < idleBeforeResume) {
    await clock.sleep(seconds(1), signal);
    if ((await world.writerOf(stateDirectory)) !== undefined) idleSince = clock.monotonic();
  }
}
