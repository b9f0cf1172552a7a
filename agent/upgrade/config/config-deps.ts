import type { Clock, Random } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { noKeys } from '../../../rack/access/cluster-access.ts';
import type { RecordConfig } from '../../../rack/memory/config-recorder.ts';
import { settingsStepId } from '../../../rack/memory/machine-history.ts';
import type { RackMemory } from '../../../rack/memory/rack-memory.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { connectTalos, type TalosClient, type TalosSecrets } from '../../../talos/index.ts';
import { secretsForRendering } from '../../status/drift/secrets-for-rendering.ts';
import { type UpgradeDeps, upgradeDeps } from '../talos/upgrade-deps.ts';

/** The clients, secrets and clock that config steps use. The operator's flags are in `ConfigPolicy`. */
export interface ConfigDeps
  extends Pick<UpgradeDeps, 'spec' | 'cluster' | 'claim' | 'find' | 'queryEtcd' | 'backup' | 'journal'> {
  readonly clock: Pick<Clock, 'monotonic' | 'sleep' | 'now'>;
  readonly random: Random;
  /** Whether applying the config to a machine was started and its outcome is unknown. */
  readonly wasStarted: (name: string) => boolean;
  readonly secrets: TalosSecrets;
  readonly memory: Pick<RackMemory, 'sentConfig'>;
  readonly recordConfig: RecordConfig;
  /** Connects to the Talos API at an address, directly or proxied through the control planes in `via`. */
  readonly reach: <T>(
    place: { readonly address: string; readonly via?: readonly MachineSpec[] },
    use: (client: TalosClient) => Promise<T>,
  ) => Promise<T>;
}

/** Fault `installer/no-keys`. */
export async function configDeps(rack: OpenRack): Promise<ConfigDeps> {
  const { secrets, ports, memory, journal, pool } = rack;
  const keys = await secrets.keys();
  if (keys === undefined) throw noKeys({ path: secrets.path });
  const { spec, cluster, claim, find, queryEtcd, backup, recordConfig, clock } = upgradeDeps(rack);
  const bundle = await secretsForRendering(spec, secrets, cluster.talos);
  return {
    spec,
    cluster,
    claim,
    find,
    queryEtcd,
    backup,
    journal,
    recordConfig,
    clock,
    wasStarted: (name) => journal.pastOf(settingsStepId(name)).uncertain,
    memory,
    secrets: bundle,
    random: ports.random,
    async reach({ address, via = [] }, use) {
      const target = { address, keys: (await secrets.keys()) ?? keys, via };
      // A new connection shows whether a changed config still lets this computer in.
      const client = pool.mayProxy(target) ? pool.connect(target) : connectTalos(target);
      return use(client).finally(() => client.close());
    },
  };
}
