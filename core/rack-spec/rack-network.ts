import { isInSubnet } from '../values/ipv4.ts';
import type { RackFileSpec } from './rack-spec.ts';

type Networked = Pick<RackFileSpec, 'network'>;

/** A subnet that machines have their addresses in. */
export interface MachineSubnet {
  readonly subnet: string;
  readonly gateway?: string | undefined;
  readonly gateway6?: string | undefined;
}

/** Lists `network.subnet` and the routed subnets. */
export const subnetsOf = ({ network }: Networked): readonly MachineSubnet[] => [network, ...(network.subnets ?? [])];

/** Returns the subnet that holds an address, or `network.subnet` if none does. */
export const subnetOf = (spec: Networked, address: string): MachineSubnet =>
  spec.network.subnets?.find(({ subnet }) => isInSubnet(address, subnet)) ?? spec.network;

/** Returns the URL of the Kubernetes API. */
export const apiEndpoint = ({ network }: Networked): string => network.endpoint ?? `https://${network.vip}:6443`;
