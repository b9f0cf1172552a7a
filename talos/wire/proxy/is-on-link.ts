import os from 'node:os';
import { isInSubnet } from '../../../core/values/ipv4.ts';

/** Whether this computer has an interface in the subnet of the address, so that no router lies in between. */
export const isOnLink = (address: string): boolean =>
  Object.values(os.networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .some(({ family, cidr }) => family === 'IPv4' && cidr !== null && isInSubnet(address, cidr));
