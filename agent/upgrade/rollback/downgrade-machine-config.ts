import { defineStep, done, type Plan, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { configUnavailable } from '../../../installer/steps/fix-known-issues.ts';
import { type DowngradedConfig, downgradeConfig, type TalosClient, type TalosContract } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import type { UpgradeDeps } from '../talos/upgrade-deps.ts';
import { olderMinorOf, type RollbackRoute } from './rollback-route.ts';

type Downgrade = DowngradedConfig & { readonly running: string };

/** Reads the config that the machine boots with next, and prepares it for an older Talos. */
export async function readDowngradedConfig(
  client: Pick<TalosClient, 'cosiGet'>,
  { name, minor }: { readonly name: string; readonly minor: TalosContract },
  signal: AbortSignal,
): Promise<Downgrade> {
  const running = (await readConfig(client, { signal, id: 'persistent' })) ?? (await readConfig(client, { signal }));
  if (running === undefined) throw configUnavailable({ name });
  return { running, ...downgradeConfig(running, minor) };
}

/** The step that removes what an upgrade added to the config, if the older minor cannot read it. */
export function downgradeMachineConfig(
  entry: MachineSpec,
  route: RollbackRoute,
  { cluster, recordConfig }: Pick<UpgradeDeps, 'cluster' | 'recordConfig'>,
): Plan {
  const { name } = entry;
  const minor = olderMinorOf(route);
  if (minor === undefined || route.to === undefined) return [];
  const step = defineStep<Downgrade>({
    id: `downgrade-config/${name}`,
    title: `Adapt the machine config of ${name} to Talos ${minor}`,
    machine: name,
    after: [],
    timeout: minutes(10),
    async check(_past, signal) {
      const found = await cluster.talos(entry, (client) => readDowngradedConfig(client, { name, minor }, signal));
      return found.config === found.running ? done : todo('has the network probe', { found });
    },
    async apply({ config, running }, signal) {
      await recordConfig(name, { config, running, isPart: true });
      await cluster.talos(entry, (client) => client.applyConfiguration({ config, mode: 'NO_REBOOT' }, { signal }));
    },
  });
  return [step];
}
