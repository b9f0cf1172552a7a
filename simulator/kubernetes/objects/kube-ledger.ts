import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../../cluster/kube/kube-object.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Change, KubeWatchLog } from '../watching/kube-watch-log.ts';
import type { KindInfo } from './kube-kinds.ts';
import type { Owners } from './kube-ownership.ts';
import { hasFinalizers, withServerFields } from './kube-server-fields.ts';
import { ObjectIndex, resourceOf, type Stored, stored, viewOf } from './object-index.ts';

/** The result of a write. */
export interface Written {
  readonly what: Change['type'] | 'SAME';
  readonly object: KubeObject;
}

export interface KubeSnapshot {
  readonly resourceVersion: number;
  readonly lastUid: number;
  readonly objects: readonly { readonly kind: KindInfo; readonly object: KubeObject; readonly owners: Owners }[];
}

/** Stores the latest version of each object and logs every change with its resourceVersion. */
export class KubeLedger {
  readonly log = new KubeWatchLog();
  readonly objects = new ObjectIndex();
  readonly #clock: Pick<Clock, 'now'>;
  #resourceVersion = 1;
  #uid = 0;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  get resourceVersion(): number {
    return this.#resourceVersion;
  }

  /** The current time as a Kubernetes timestamp. */
  get now(): string {
    return this.#clock
      .now()
      .toISOString()
      .replace(/\.\d+Z$/, 'Z');
  }

  /**
   * Stores an object, with a new resourceVersion if it changed. A terminating object is deleted once its last finalizer
   * is removed.
   */
  write(kind: KindInfo, desired: KubeObject, owners: Owners, isDryRun: boolean): Written {
    const { name, namespace } = desired.metadata;
    const before = this.objects.get(kind, namespace, name);
    const object = withServerFields(kind, desired, before?.object, () => ({ uid: this.#nextUid(), now: this.now }));
    if (isDryRun) return { what: 'SAME', object: viewOf(stored(object, owners), kind) };
    if (before !== undefined && isDeepStrictEqual(object, before.object)) {
      const same = stored(object, owners);
      this.objects.put(kind, same);
      return { what: 'SAME', object: viewOf(same, kind) };
    }
    const metadata = { ...object.metadata, resourceVersion: this.#nextVersion() };
    const next = stored(structuredClone({ ...object, metadata }), owners);
    if ('deletionTimestamp' in metadata && !hasFinalizers(next.object)) {
      this.remove(kind, next);
      return { what: 'DELETED', object: viewOf(next, kind) };
    }
    this.objects.put(kind, next);
    const what = before === undefined ? 'ADDED' : 'MODIFIED';
    this.#publish(kind, what, next, before);
    return { what, object: viewOf(next, kind) };
  }

  snapshot(kinds: readonly KindInfo[]): KubeSnapshot {
    const objects = [...new Map(kinds.map((kind) => [resourceOf(kind), kind])).values()].flatMap((kind) =>
      this.objects.all(kind).map(({ object, owners }) => ({ kind, object, owners })),
    );
    return { resourceVersion: this.#resourceVersion, lastUid: this.#uid, objects };
  }

  restore({ resourceVersion, lastUid, objects }: KubeSnapshot): void {
    this.#resourceVersion = resourceVersion;
    this.#uid = lastUid;
    for (const { kind, object, owners } of objects) this.objects.put(kind, stored(object, owners));
  }

  remove(kind: KindInfo, last: Stored): void {
    this.objects.remove(kind, last);
    const metadata = { ...last.object.metadata, resourceVersion: this.#nextVersion() };
    this.#publish(kind, 'DELETED', stored({ ...last.object, metadata }, last.owners), last);
  }

  #publish(kind: KindInfo, type: Change['type'], now: Stored, before: Stored | undefined): void {
    this.log.append({
      type,
      resourceVersion: this.#resourceVersion,
      resource: resourceOf(kind),
      object: viewOf(now, kind),
      ...(before === undefined ? {} : { before: viewOf(before, kind) }),
    });
  }

  #nextVersion(): string {
    this.#resourceVersion += 1;
    return String(this.#resourceVersion);
  }

  #nextUid(): string {
    this.#uid += 1;
    return `00000000-0000-4000-8000-${this.#uid.toString(16).padStart(12, '0')}`;
  }
}
