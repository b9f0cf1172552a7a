import type { KubeObject } from '../../../cluster/kube/kube-object.ts';
import { KubeError } from '../objects/kube-status.ts';

export interface Change {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  readonly resourceVersion: number;
  /** Group and kind, without the version. */
  readonly resource: string;
  readonly object: KubeObject;
  /** The previous state; absent for a new object. */
  readonly before?: KubeObject;
}

/** A bounded log of recent changes, like the etcd watch history, and its listeners. */
export class KubeWatchLog {
  readonly #kept: number;
  readonly #listeners = new Set<(change: Change) => void>();
  #changes: Change[] = [];
  #forgotten = 0;

  constructor(maxEntries = 5000) {
    this.#kept = maxEntries;
  }

  append(change: Change): void {
    this.#changes.push(change);
    while (this.#changes.length > this.#kept) this.#forgotten = this.#changes.shift()?.resourceVersion ?? 0;
    for (const listener of this.#listeners) listener(change);
  }

  /** Replays the changes after a resource version, then streams new ones. Throws 410 if they have been compacted. */
  follow(after: number, listener: (change: Change) => void): () => void {
    if (after < this.#forgotten) {
      throw new KubeError(410, 'Expired', `too old resource version: ${after} (${this.#forgotten + 1})`);
    }
    for (const change of this.#changes) if (change.resourceVersion > after) listener(change);
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
