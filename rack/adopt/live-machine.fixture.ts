import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { readConfigFacts } from '../../talos/adopt/index.ts';
import type { LiveMachine } from './survey.ts';

export const macOf = (address: string): string => `52:54:00:00:00:${address.split('.')[3]}`;

export const diskOf = (address: string): Disk => ({
  name: 'nvme0n1',
  path: '/dev/nvme0n1',
  sizeBytes: 480_000_000_000n,
  serial: `DISK${address.split('.')[3]}`,
  transport: 'nvme',
  rotational: false,
  readOnly: false,
  signatures: [],
});

/** A running machine with one disk and one link, eth0. The last octet of its address must have two digits. */
export function liveMachine(
  { name, address, config }: Pick<LiveMachine, 'name' | 'address' | 'config'>,
  observed: Partial<TalosObservation> = {},
): LiveMachine {
  const observation: TalosObservation = {
    address,
    mode: 'configured',
    stage: 'running',
    isReady: true,
    unmetConditions: [],
    version: 'v1.13.9',
    bootMark: '',
    links: [{ name: 'eth0', mac: macOf(address) as MacAddress, isUp: true, isPhysical: true }],
    addresses: [{ link: 'eth0', cidr: `${address}/24` }],
    disks: [diskOf(address)],
    systemDisk: 'nvme0n1',
    ...observed,
  };
  return {
    name,
    nodeName: name,
    address,
    observation,
    config,
    facts: readConfigFacts(config),
    hasPendingConfig: false,
    gateway: address.replace(/\d+$/, '1'),
    platform: 'metal',
    schematicText: undefined,
  };
}
