import type { NodeConfig } from '../config/node-config.ts';
import type { TalosHost } from '../node/talos-host.ts';

/**
 * The static addresses of the node's link in this config. With none, the node uses DHCP, the Talos default for an
 * unconfigured link. A LinkConfig for a nonexistent link has no effect.
 */
export const networkOf = (config: NodeConfig, { machine }: Pick<TalosHost, 'machine'>): readonly string[] =>
  config.addresses.filter(({ link }) => link === machine.link).map(({ cidr }) => cidr);
