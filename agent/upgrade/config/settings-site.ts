import type { Clock, Random } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { noKeys } from '../../../rack/access/cluster-access.ts';
import type { KeepConfig } from '../../../rack/memory/config-keeper.ts';
import { settingsStepId } from '../../../rack/memory/machine-past.ts';
import type { RackMemory } from '../../../rack/memory/rack-memory.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { connectTalos, type TalosClient, type TalosSecrets } from '../../../talos/index.ts';
import type { Allowances } from '../../disruption/gates/allowances.ts';
import type { UpgradePace } from '../rollout/upgrade-pace.ts';
import { type UpgradeSite, upgradeSite } from '../talos/upgrade-site.ts';

/** What bringing settings to machines reaches out to. */
export interface SettingsSite
  extends Pick<UpgradeSite, 'spec' | 'cluster' | 'claim' | 'find' | 'askEtcd' | 'backup' | 'window' | 'soak'>,
    Allowances {
  readonly clock: Pick<Clock, 'monotonic' | 'sleep' | 'now'>;
  readonly random: Random;
  /** Whether a machine was told to take its settings, and nobody has seen how that ended. */
  readonly isBegun: (name: string) => boolean;
  readonly secrets: TalosSecrets;
  readonly memory: Pick<RackMemory, 'sentConfig'>;
  readonly keepConfig: KeepConfig;
  /** Opens the Talos API at an address, or through these control planes. */
  readonly reach: <T>(
    place: { readonly address: string; readonly via?: readonly MachineSpec[] },
    use: (client: TalosClient) => Promise<T>,
  ) => Promise<T>;
  /** Why values may be replaced that somebody has changed on a machine; without it such a machine stays. */
  readonly overwriteBecause: string | undefined;
}

/** Fault `installer/no-keys`. */
export async function settingsSite(
  rack: OpenRack,
  wish: Pick<SettingsSite, keyof Allowances | 'overwriteBecause'> & { readonly pace: UpgradePace },
): Promise<SettingsSite> {
  const { secrets, ports, memory, journal } = rack;
  const [bundle, keys] = [await secrets.read(), await secrets.keys()];
  if (bundle === undefined || keys === undefined) throw noKeys({ path: secrets.path });
  return {
    ...upgradeSite(rack, wish),
    ...wish,
    isBegun: (name) => journal.pastOf(settingsStepId(name)).uncertain,
    ...{ memory, secrets: bundle, random: ports.random, clock: ports.clock },
    async reach({ address, via = [] }, use) {
      const client = connectTalos({ address, keys, ...(via.length === 0 ? {} : { via }) });
      return use(client).finally(() => client.close());
    },
  };
}
