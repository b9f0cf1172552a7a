import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/**
 * Addresses that are never leased, even if a pool covers them: the VIP and the BMC addresses. In firmware mode also all
 * machine addresses, because there are no reservations and a machine that is off does not answer a probe.
 */
export const excludedAddresses = ({
  boot,
  network,
  machines,
}: Pick<RackSpec, 'boot' | 'network' | 'machines'>): readonly string[] => [
  ...(network.vip === undefined ? [] : [network.vip]),
  ...machines.flatMap(({ address, bmc }) => [
    ...(boot.dhcp === 'firmware' ? [address] : []),
    ...(bmc === undefined ? [] : [bmc.address]),
  ]),
];
