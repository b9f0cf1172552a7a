import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { readStage } from '../../../talos/index.ts';
import { readConfig } from '../../status/drift/read-config.ts';
import type { ConfigDeps } from './config-deps.ts';
import { isSameConfig } from './inspect-config.ts';

/**
 * Returns why a config in try mode should be left to revert, or `undefined` if the machine is reachable from all sides:
 * from this computer at its rack-file address, and through another control plane. If the rack has a gateway, Talos must
 * also report its network as ready.
 */
export async function reasonToRevert(
  { name, address }: MachineSpec,
  wanted: string,
  deps: Pick<ConfigDeps, 'reach' | 'spec' | 'random'>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { reach, spec } = deps;
  const options = { signal };
  const own = await reach({ address }, async (client) => ({
    config: await readConfig(client, options),
    ...(await readStage(client, options)),
  }));
  if (own.config === undefined || !isSameConfig(own.config, wanted, deps)) return 'the new config is not active';
  const network = own.unmetConditions.find((condition) => condition.startsWith('network:'));
  if (network !== undefined && spec.network.gateway !== undefined) return network;
  const peers = spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  if (peers.length > 0) await reach({ address, via: peers }, (client) => client.version(options));
  return undefined;
}
