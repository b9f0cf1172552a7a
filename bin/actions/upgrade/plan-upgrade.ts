import { dirname, join, resolve } from 'node:path';
import { runUpgrade, savePlans } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { Cli } from '../../session/cli.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import { type UpgradeFlags, upgradeOptionsFromFlags } from './upgrade.ts';

export interface PlanUpgradeFlags extends UpgradeFlags {
  readonly out?: string;
}

/** Flags that apply only to this invocation and are not stored in the plan. */
const invocationFlags: ReadonlySet<string> = new Set([
  'out',
  'output',
  'tui',
  'state',
  'interface',
  'talosconfig',
  'context',
  'wait',
  'yes',
  'dryRun',
  'retry',
  'quiet',
  'verbose',
]);

export const planUpgrade = (path: string, flags: PlanUpgradeFlags, { world, typed }: Cli): Promise<ExitCode> =>
  runRackCommand({ path, flags, command: typed, readOnly: true }, world, (options, prompt) => {
    const rackFilePath = resolve(world.workingDirectory, path);
    const planFile =
      flags.out === undefined
        ? join(dirname(rackFilePath), `${options.rackFile.spec.name}.plan.json`)
        : resolve(world.workingDirectory, flags.out);
    const remaining = Object.fromEntries(Object.entries(flags).filter(([name]) => !invocationFlags.has(name)));
    const evaluate = savePlans({ path: planFile, rackFilePath, flags: remaining }, options, world);
    return runUpgrade({ ...options, ...upgradeOptionsFromFlags(flags, prompt), ...evaluate }, world);
  });
