import type { ExitCode } from '../../../core/fault.ts';
import { loadJob, pruneJob } from '../../../installer/bundle/rack-registry/registry-jobs.ts';
import { runOnRack } from '../../../rack/run/run-on-rack.ts';
import type { Cli } from '../../session/cli.ts';
import { type RackFlags, runRackCommand } from '../../session/rack/run-rack-command.ts';

export interface RegistryFlags extends RackFlags {
  readonly dryRun: boolean;
  readonly yes: boolean;
  readonly talos?: readonly string[];
}

export const bundleLoad = (
  file: string,
  path: string,
  flags: RegistryFlags,
  { world, typed }: Cli,
): Promise<ExitCode> =>
  runRackCommand(
    { path, flags: { ...flags, bundle: [file] }, command: typed, readOnly: flags.dryRun },
    world,
    (options, prompt) => runOnRack(options, world, () => loadJob({ yes: flags.yes, confirm: [], prompt })),
  );

/** The control planes fetch the shorter catalog from this computer, so it serves too, with no bundle. */
export const bundlePrune = (path: string, flags: RegistryFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand(
    { path, flags: { ...flags, bundle: [] }, command: typed, readOnly: flags.dryRun },
    world,
    (options, prompt) =>
      runOnRack(options, world, () => pruneJob({ yes: flags.yes, confirm: [], prompt }, flags.talos ?? [])),
  );
