import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { EtcdCluster, type EtcdMember } from '../../../simulator/etcd/sim-etcd.ts';
import { seededRandom } from '../../../simulator/seeded-random.ts';
import { resourceKinds, type TalosClient } from '../../../talos/index.ts';
import { talosFailed, talosUnreachable } from '../../../talos/wire/talos-faults.ts';

export interface InMemoryMachine {
  readonly mac: MacAddress;
  /** Its DHCP address while it has no config. */
  readonly leased: string;
  isOn: boolean;
  boots: number;
  wipes: number;
  /** The serial of a second disk, which holds EPHEMERAL and a user volume. Empty if it reports none. */
  ephemeralOn?: string | undefined;
  /** Its system disk has a partition, and reports this slot instead of a serial. */
  systemSlot?: string;
  config?: MachineSpec | undefined;
  /** The etcd member in its data directory, even after etcd has removed it. */
  member?: EtcdMember | undefined;
}

/**
 * Fake machines around the simulated etcd, without firmware or sockets. They boot instantly. If two share an address,
 * the older one answers.
 */
export class InMemoryMachines {
  readonly all: InMemoryMachine[] = [];
  readonly etcd = new EtcdCluster('', seededRandom('mortal'));

  unpack(): InMemoryMachine {
    const at = this.all.length + 10;
    const machine = {
      mac: `52:54:00:00:00:${at}` as MacAddress,
      leased: `10.0.0.1${at}`,
      isOn: true,
      boots: 0,
      wipes: 0,
    };
    this.all.push(machine);
    return machine;
  }

  off(machine: InMemoryMachine): void {
    machine.isOn = false;
    if (machine.member !== undefined) machine.member.isUp = false;
  }

  /** A control plane without etcd data joins automatically. */
  boot(machine: InMemoryMachine): void {
    const { etcd } = this;
    const { config } = machine;
    machine.isOn = true;
    machine.boots += 1;
    if (config?.role !== 'controlplane') return;
    machine.member ??=
      etcd.members.size === 0
        ? etcd.add(config.name, config.address, false)
        : etcd.addLearner(config.name, config.address);
    if (machine.member === undefined) return;
    machine.member.isUp = true;
    etcd.promote(machine.member.id);
  }

  observe(address: string): TalosObservation {
    const { mac, config, boots, ephemeralOn, systemSlot } = this.#at(address);
    const disk = {
      name: 'sda',
      path: '/dev/sda',
      serial: mac,
      sizeBytes: 10n ** 12n,
      transport: 'sata',
      rotational: false,
      readOnly: false,
      signatures: [],
    };
    const { serial: _, ...anonymous } = disk;
    const second = {
      ...anonymous,
      name: 'sdb',
      path: '/dev/sdb',
      signatures: config === undefined ? [] : ['xfs EPHEMERAL on sdb1', 'xfs u-data on sdb2'],
      ...(ephemeralOn === '' ? {} : { serial: ephemeralOn ?? '' }),
    };
    const layout = config === undefined ? [] : [{ on: 'sda1', sizeBytes: 10 ** 8 }];
    const system = systemSlot === undefined ? disk : { ...anonymous, slot: systemSlot, layout };
    const disks = ephemeralOn === undefined ? [system] : [system, second];
    return {
      ...{ ...inMaintenance, address, bootMark: `${mac} ${boots}`, disks, leftovers: [] },
      uuid: `4c4c4544-0042-3510-8052-${mac.replaceAll(':', '')}`,
      links: [{ name: 'eth0', mac, isUp: true, isPhysical: true }],
      ...(config && { mode: 'configured', stage: 'running', systemDisk: 'sda' }),
    };
  }

  client(address: string): TalosClient {
    const { etcd } = this;
    const machine = this.#at(address);
    const own = () => {
      if (machine.member === undefined || !etcd.members.has(machine.member.id)) throw unreachableAt(address);
      return machine.member.id;
    };
    const remove = (id: bigint) => {
      etcd.noteRemoval(id);
      if (etcd.remove(id) !== 'removed') throw unreachableAt(address);
    };
    return {
      etcdStatus: async () => ({ memberId: own(), leader: etcd.leader?.id, errors: [] }),
      etcdAlarms: async () => [],
      async etcdMembers() {
        own();
        if (!etcd.hasQuorum)
          throw talosFailed({ at: address, call: 'EtcdMemberList', reason: 'etcdserver: no leader' });
        return etcd.listed;
      },
      etcdForfeitLeadership: async () => undefined,
      etcdRemoveMember: async (id: bigint) => remove(id),
      async etcdLeave() {
        remove(own());
        machine.member = undefined;
      },
      listFiles: () => (machine.member === undefined ? [] : [{ relativePath: 'member' }]),
      cosiList: async ({ type }: { type: string }) =>
        type === resourceKinds.volumeStatuses.type
          ? [{ id: 'EPHEMERAL', spec: { parentLocation: machine.ephemeralOn === undefined ? '/dev/sda' : '/dev/sdb' } }]
          : [{ id: 'eth0', spec: { type: 'ether', kind: '', altNames: [], hardwareAddr: machine.mac } }],
      shutdown: async () => this.off(machine),
      reset: async () => {
        this.off(machine);
        Object.assign(machine, { config: undefined, member: undefined, wipes: machine.wipes + 1 });
        this.boot(machine);
      },
    } as unknown as TalosClient;
  }

  #at(address: string): InMemoryMachine {
    const machine = this.all.find(({ isOn, config, leased }) => isOn && (config?.address ?? leased) === address);
    if (machine === undefined) throw unreachableAt(address);
    return machine;
  }
}

const unreachableAt = (at: string) => talosUnreachable({ at, call: 'a call', reason: 'no response' });
