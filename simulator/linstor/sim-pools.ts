import { digList, digText } from '../../cluster/kube/kube-object.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import type { ServiceResponse } from '../kubernetes/pods/workloads.ts';
import { errorResponse, okResponse, recordedResponse, successResponse } from './linstor-responses.ts';

export interface RackMachine {
  readonly name: string;
  readonly disks: readonly SimDisk[];
}

interface Pool {
  readonly machine: RackMachine;
  readonly name: string;
  readonly kind: string;
  /** `group` or `group/volume`. */
  readonly backing: string;
}

/** LINSTOR does not list smaller disks. */
const leastBytes = 2n ** 30n;

/** The storage pools of the simulated LINSTOR. */
export class SimPools {
  #all: readonly Pool[] = [];

  /** Names of the nodes that have this pool, or any pool if none is given. */
  nodes(pool?: string): readonly string[] {
    return [...new Set(this.#all.filter(({ name }) => name === (pool ?? name)).map(({ machine }) => machine.name))];
  }

  make(machine: RackMachine, body: unknown): ServiceResponse {
    const [kind = '', requested = ''] = [digText(body, 'provider_kind'), digText(body, 'pool_name')];
    const name = digText(body, 'with_storage_pool', 'name') ?? '';
    const paths = digList(body, 'device_paths');
    const taken = machine.disks.filter(({ hardware }) => paths.includes(hardware.path));
    if (this.nodes(name).includes(machine.name)) return recordedResponse('physical-create-again', machine.name);
    // LINSTOR force-creates ZFS pools, even on used disks.
    if (kind !== 'ZFS' && taken.some(({ signatures }) => signatures.length > 0))
      return recordedResponse('physical-create-on-used-disk', machine.name);
    const isThin = kind === 'LVM_THIN';
    for (const disk of taken)
      if (kind === 'ZFS') disk.joinZpool(requested, paths.includes('mirror'));
      else disk.joinGroup(isThin ? `linstor_${requested}` : requested, { thinPool: isThin ? requested : undefined });
    this.#all = [
      ...this.#all,
      { machine, name, kind, backing: isThin ? `linstor_${requested}/${requested}` : requested },
    ];
    return recordedResponse('physical-create-n1', machine.name);
  }

  adopt(machine: RackMachine, body: unknown): ServiceResponse {
    const text = (...path: string[]) => digText(body, ...path) ?? '';
    const backing = text('props', 'StorDriver/StorPoolName');
    if (!machine.disks.some(({ group, layout }) => `${group}/${layout.thinPool}` === backing))
      return errorResponse(`${backing} not found`);
    this.#all = [...this.#all, { machine, name: text('storage_pool_name'), kind: text('provider_kind'), backing }];
    return successResponse;
  }

  forget(node: string, pool?: string): void {
    this.#all = this.#all.filter(({ machine, name }) => machine.name !== node || name !== (pool ?? name));
  }

  /** The response to `/v1/view/storage-pools`. */
  view(): object[] {
    return this.#all.map(({ machine, name, kind, backing }) => {
      const disks = machine.disks.filter(({ group, layout }) => (group ?? layout.zpool) === backing.split('/')[0]);
      const kib = Number(
        disks.reduce((sum, { hardware, layout }) => sum + hardware.sizeBytes / (layout.isMirror ? 2048n : 1024n), 0n),
      );
      return {
        ...{ storage_pool_name: name, node_name: machine.name, provider_kind: kind },
        static_traits: { Provisioning: kind === 'LVM_THIN' ? 'Thin' : 'Fat' },
        ...{ props: { 'StorDriver/StorPoolName': backing }, free_capacity: kib, total_capacity: kib },
      };
    });
  }
}

export const freeDisks = ({ disks }: RackMachine): ServiceResponse =>
  okResponse(
    disks
      .filter(({ signatures, hardware }) => signatures.length === 0 && hardware.sizeBytes > leastBytes)
      .map(({ hardware }) => ({
        ...{ size: Number(hardware.sizeBytes), rotational: hardware.rotational, device: hardware.path },
      })),
  );
