import type { Clock } from '../../core/ports.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { ContainerdNamespace } from '../../talos/gen/common/common_pb.ts';

const collectedStore = `cri/${ContainerdNamespace.NS_SYSTEM} `;
const gracePeriod: Millis = minutes(60);
const collectionInterval: Millis = minutes(15);

/**
 * The images of one boot: digests, keyed by containerd instance and reference. Like Talos' `ImageGCController`, it
 * inspects the CRI's system namespace every 15 minutes, and deletes an image other than etcd and the kubelet an hour
 * after it first saw it.
 */
export class NodeImages implements Iterable<readonly [key: string, digest: string]> {
  readonly #images = new Map<string, { readonly digest: string; readonly deletedAt: number }>();
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #bootedAt: Millis;

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
    this.#bootedAt = clock.monotonic();
  }

  set(key: string, digest: string): void {
    const isCollected = key.startsWith(collectedStore) && !/\/(etcd|kubelet)[:@]/.test(key);
    const rounds = Math.ceil((this.#clock.monotonic() - this.#bootedAt) / collectionInterval);
    const deletedAt = isCollected ? this.#bootedAt + rounds * collectionInterval + gracePeriod : Infinity;
    this.#images.set(key, { digest, deletedAt });
  }

  delete(key: string): boolean {
    this.#collect();
    return this.#images.delete(key);
  }

  *[Symbol.iterator](): Iterator<readonly [string, string]> {
    this.#collect();
    for (const [key, { digest }] of this.#images) yield [key, digest];
  }

  #collect(): void {
    const now = this.#clock.monotonic();
    for (const [key, { deletedAt }] of this.#images) if (deletedAt <= now) this.#images.delete(key);
  }
}
