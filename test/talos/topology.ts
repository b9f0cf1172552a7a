/** The rack of the acceptance suite. Its addresses exist only inside the suite's network namespace. */
export const rackName = 'acceptance';
export const bridge = 'br0';
export const subnet = '10.99.0.0/24';
/** Rackwright, the registry and the time server. It forwards nothing, but Talos is only ready with a default route. */
export const gateway = '10.99.0.1';
export const registryPort = 5000;
export const vip = '10.99.0.10';

export interface Machine {
  readonly name: string;
  readonly role: 'controlplane' | 'worker';
  readonly address: string;
  readonly mac: string;
  readonly uuid: string;
  readonly diskSerial: string;
  readonly memoryMegabytes: number;
}

export const controlPlane: Machine = {
  name: 'cp-1',
  role: 'controlplane',
  address: '10.99.0.11',
  mac: '52:54:00:99:00:11',
  uuid: '99999999-0000-4000-8000-000000000011',
  diskSerial: 'DISK11',
  memoryMegabytes: 3072,
};

/** The only machine of a second cluster, which talosctl sets up. */
export const foreignMachine: Machine = {
  name: 'foreign-1',
  role: 'controlplane',
  address: '10.99.0.31',
  mac: '52:54:00:99:00:31',
  uuid: '99999999-0000-4000-8000-000000000031',
  diskSerial: 'DISK31',
  memoryMegabytes: 3072,
};

export const worker: Machine = {
  name: 'worker-1',
  role: 'worker',
  address: '10.99.0.21',
  mac: '52:54:00:99:00:21',
  uuid: '99999999-0000-4000-8000-000000000021',
  diskSerial: 'DISK21',
  memoryMegabytes: 2048,
};
