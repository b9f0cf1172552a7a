import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type BootEntries, contractOf, diffConfigs, readBootEntries } from '../../../talos/index.ts';
import { compareMachine, type RunningMachine } from '../../status/drift/compare-machine.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { askTalos, readConfig } from '../../status/drift/read-running.ts';
import type { SettingsDeps } from './settings-site.ts';

/** A machine as it runs, beside what the rack file wants of it. */
export interface SettingsLook extends RunningMachine {
  /** The config that it should have. */
  readonly wanted: string;
  readonly differences: readonly Difference[];
  /** What it takes at its next boot; absent when nothing was kept since its last one. */
  readonly kept: string | undefined;
  readonly entries: BootEntries;
}

/** Looks at one machine; gives the reason, in words, while it cannot be told anything. */
export async function lookAtSettings(
  entry: MachineSpec,
  deps: SettingsDeps,
  signal: AbortSignal,
): Promise<SettingsLook | string> {
  const observation = await deps.find(entry, signal);
  const { mode, stage, address } = observation;
  if (mode === 'maintenance') return 'is in maintenance mode, and no machine of the cluster';
  if (stage !== 'running' && stage !== 'booting') return stage;
  return deps.reach({ address }, async (client) => {
    const config = await readConfig(client, { signal });
    if (config === undefined) return 'does not show its config yet';
    const { spec, secrets, random } = deps;
    const sent = deps.memory.sentConfig(entry.name);
    const { differences, config: wanted } = compareMachine(
      entry,
      { observation, config },
      { spec, secrets, random, sent },
    );
    return {
      ...{ observation, config, wanted },
      differences: await askTalos(wanted, differences, client, { signal }),
      kept: await readConfig(client, { signal, id: 'persistent' }),
      entries: await readBootEntries(client, { signal }),
    };
  });
}

/** Whether two configs say the same, however they are written. */
export const isSameConfig = (one: string, other: string, { spec, random }: Pick<SettingsDeps, 'spec' | 'random'>) =>
  one === other || diffConfigs(one, other, { minor: contractOf(spec.talos.version), random }).length === 0;

/** What a change of settings brings, beside upgrades and installs. */
export const settingsIn = (differences: readonly Difference[]): readonly Difference[] =>
  differences.filter(({ part }) => part === 'config');
