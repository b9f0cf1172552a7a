import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type BootEntries, contractOf, diffConfigs, readBootEntries } from '../../../talos/index.ts';
import { compareMachine, type RunningMachine } from '../../status/drift/compare-machine.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { dryRunConfig, readConfig } from '../../status/drift/read-config.ts';
import type { ConfigDeps } from './config-deps.ts';

/** A machine's running config, compared with the rack file. */
export interface ConfigState extends RunningMachine {
  /** The desired machine config. */
  readonly wanted: string;
  readonly differences: readonly Difference[];
  /** The persisted config, used at the next boot. Absent if none was persisted since the last boot. */
  readonly kept: string | undefined;
  readonly entries: BootEntries;
}

/**
 * Reads a machine's config and compares it with the rack file. Returns the reason as a string if the machine cannot
 * accept a config yet.
 */
export async function inspectConfig(
  entry: MachineSpec,
  deps: ConfigDeps,
  signal: AbortSignal,
): Promise<ConfigState | string> {
  const observation = await deps.find(entry, signal);
  const { mode, stage, address } = observation;
  if (mode === 'maintenance') return 'is in maintenance mode and not part of the cluster';
  if (stage !== 'running' && stage !== 'booting') return stage;
  return deps.reach({ address }, async (client) => {
    const config = await readConfig(client, { signal });
    if (config === undefined) return 'machine config not available yet';
    const { spec, secrets, random } = deps;
    const sent = deps.memory.sentConfig(entry.name);
    const { differences, config: wanted } = compareMachine(
      entry,
      { observation, config },
      { spec, secrets, random, sent },
    );
    return {
      observation,
      config,
      wanted,
      differences: await dryRunConfig(wanted, differences, client, { signal }),
      kept: await readConfig(client, { signal, id: 'persistent' }),
      entries: await readBootEntries(client, { signal }),
    };
  });
}

/** Whether two machine configs are equivalent, ignoring formatting. */
export const isSameConfig = (one: string, other: string, { spec, random }: Pick<ConfigDeps, 'spec' | 'random'>) =>
  one === other || diffConfigs(one, other, { minor: contractOf(spec.talos.version), random }).length === 0;

/** Selects the differences that applying a machine config resolves, as opposed to an upgrade or a reinstall. */
export const configDifferences = (differences: readonly Difference[]): readonly Difference[] =>
  differences.filter(({ part }) => part === 'config');
