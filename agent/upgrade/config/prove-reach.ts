import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { readStage } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-running.ts';
import { isSameConfig } from './look-at-settings.ts';
import type { SettingsDeps } from './settings-site.ts';

/**
 * Why a machine may be lost with the config that it tries, in words; `undefined` when it is reached from all sides: by us at the
 * address of the rack file, by another control plane, and it calls its own network ready, which takes a way out where the rack has one.
 */
export async function reasonToRevert(
  { name, address }: MachineSpec,
  wanted: string,
  deps: Pick<SettingsDeps, 'reach' | 'spec' | 'random'>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { reach, spec } = deps;
  const options = { signal };
  const own = await reach({ address }, async (client) => ({
    config: await readConfig(client, options),
    ...(await readStage(client, options)),
  }));
  if (own.config === undefined || !isSameConfig(own.config, wanted, deps)) return 'it does not run them';
  const network = own.unmetConditions.find((condition) => condition.startsWith('network:'));
  if (network !== undefined && spec.network.gateway !== undefined) return network;
  const peers = spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  if (peers.length > 0) await reach({ address, via: peers }, (client) => client.version(options));
  return undefined;
}
