import type { Network } from '../../core/ports.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import type { MachinePower } from './machine-power.ts';
import { powerUnsupported } from './power-faults.ts';

export interface WakeOnLan {
  readonly mac: MacAddress;
  /** This host's address on the provisioning network. */
  readonly from: string;
  readonly broadcast: string;
}

const discardPort = 9;

/** Six octets of ff, then the MAC address sixteen times (AMD publication 20213). */
export const magicPacket = (mac: MacAddress): Uint8Array =>
  Buffer.from(`ffffffffffff${mac.replaceAll(':', '').repeat(16)}`, 'hex');

/** Powers a machine on with Wake-on-LAN, which gives no confirmation. */
export function wakeOnLan({ mac, from, broadcast }: WakeOnLan, { openUdp }: Pick<Network, 'openUdp'>): MachinePower {
  const by = 'Wake-on-LAN';
  const cannot = (what: string) => async () => Promise.reject(powerUnsupported({ by, what }));
  return {
    by,
    isWakeOnly: true,
    async on() {
      const socket = await openUdp({ address: from, port: 0, broadcast: true, onMessage: () => undefined });
      socket.send(magicPacket(mac), { address: broadcast, port: discardPort });
      await socket.close();
    },
    status: cannot('report the power state'),
    off: cannot('power off the machine'),
    identify: cannot('set the identify LED'),
    bootFromNetworkOnce: cannot('set the boot device'),
  };
}
