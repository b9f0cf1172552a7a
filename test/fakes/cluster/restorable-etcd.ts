import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { Fault } from '../../../core/fault.ts';
import { databaseOf } from '../../../simulator/etcd/etcd-snapshot.ts';
import type { TalosClient } from '../../../talos/index.ts';
import type { InMemoryRack } from './in-memory-rack.ts';

/**
 * The etcd of an in-memory rack that has lost quorum, through a restore. A wiped control plane joins as soon as another
 * one is bootstrapped.
 */
export class RestorableEtcd {
  /** Every change, in order, as `wipe NAME`, `bootstrap NAME` or `restart-kubelet NAME`. */
  readonly effects: string[] = [];
  readonly #rack: InMemoryRack;
  readonly #wiped = new Set<string>();
  #hasSnapshot = false;
  #isBootstrapped = false;

  constructor(rack: InMemoryRack) {
    this.#rack = rack;
  }

  client(name: string, address: string): TalosClient {
    const { machines } = this.#rack;
    const base = machines.client(address);
    const isNew = () => this.#isBootstrapped && this.#wiped.has(name);
    const hasData = () => isNew() || !this.#wiped.has(name);
    const idOf = (member: string) => BigInt(100 + [...this.#wiped].indexOf(member));
    const members = () =>
      [...this.#wiped].map((hostname) => ({ id: idOf(hostname), hostname, isLearner: false, peerUrls: [] }));
    const database = databaseOf(machines.etcd);
    return {
      ...base,
      services: async () => [
        { id: 'etcd', state: hasData() ? 'Running' : 'Preparing' },
        { id: 'kubelet', state: 'Running' },
      ],
      dmesg: () => Readable.from([]),
      listFiles: () => (hasData() ? [{ relativePath: 'member' }] : []),
      etcdSnapshot: () => Readable.from([database, createHash('sha256').update(database).digest()]),
      etcdMembers: async () => (isNew() ? members() : base.etcdMembers()),
      etcdStatus: async () => {
        if (!hasData()) throw refusal('talos/failed', 'environment');
        return isNew() ? { memberId: idOf(name), leader: 100n, errors: [] } : base.etcdStatus();
      },
      reset: async () => {
        this.effects.push(`wipe ${name}`);
        this.#wiped.add(name);
      },
      etcdRecover: async (snapshot: AsyncIterable<Uint8Array>) => {
        this.#hasSnapshot = (await Array.fromAsync(snapshot)).length > 0;
      },
      bootstrap: async () => {
        if (hasData()) throw refusal('talos/already-exists', 'operator');
        if (!this.#hasSnapshot) throw refusal('talos/refused', 'operator');
        this.effects.push(`bootstrap ${name}`);
        this.#isBootstrapped = true;
      },
      restartService: async (id: string) => void this.effects.push(`restart-${id} ${name}`),
    } as unknown as TalosClient;
  }
}

const refusal = (code: string, kind: 'operator' | 'environment') =>
  new Fault({ code, kind, exitCode: 1, title: code, state: '', remedy: '', places: [] });
