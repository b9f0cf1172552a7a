import type { KubeObject, ObjectMeta } from '../../../cluster/kube/kube-object.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, millis } from '../../../core/values/millis.ts';
import { establishedStatus } from '../../node/established-status.ts';
import { ServedKinds } from '../../resources/served-kinds.ts';
import { type Selection, selects } from '../kube-selector.ts';
import { Workloads } from '../pods/workloads.ts';
import type { KubeWatchLog } from '../watching/kube-watch-log.ts';
import { type KindInfo, kindsOfCrd } from './kube-kinds.ts';
import { KubeLedger, type KubeSnapshot } from './kube-ledger.ts';
import { applyFields, type Owners, updateFields } from './kube-ownership.ts';
import { hasFinalizers, partOf, serverPart, stripped, userPart, type Write } from './kube-server-fields.ts';
import { badRequest, KubeError, noSuchResource, notFound, staleWrite } from './kube-status.ts';
import { viewOf } from './object-index.ts';

export interface KubeStoreOptions {
  readonly clock: Clock;
  /** Delay between the creation of a CustomResourceDefinition and its kind being served. */
  readonly establishAfter?: Millis;
  /** Stops the store's background work. */
  readonly signal?: AbortSignal;
}

/**
 * The in-memory state of a Kubernetes API. Supports any kind without schema validation, resource versions, generations,
 * field ownership, the status subresource, finalizers, CRDs and watches. Errors are `KubeError`s.
 */
export class KubeStore {
  readonly workloads = new Workloads();
  readonly #options: Required<Omit<KubeStoreOptions, 'signal'>> & Pick<KubeStoreOptions, 'signal'>;
  readonly #ledger: KubeLedger;
  readonly #served = new ServedKinds();

  constructor(options: KubeStoreOptions) {
    this.#options = { establishAfter: millis(50), ...options };
    this.#ledger = new KubeLedger(options.clock);
    for (const name of ['default', 'kube-system', 'kube-public', 'kube-node-lease']) {
      this.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
    }
  }

  get resourceVersion(): number {
    return this.#ledger.resourceVersion;
  }

  get log(): KubeWatchLog {
    return this.#ledger.log;
  }

  /** All kinds that are currently served. */
  get kinds(): readonly KindInfo[] {
    return this.#served.all;
  }

  /** Throws 404 if the kind is not served. */
  kind(apiVersion: string, kind: string): KindInfo {
    const found = this.#served.find(apiVersion, kind);
    if (found === undefined) throw noSuchResource();
    return found;
  }

  find(apiVersion: string, kind: string, name: string, namespace?: string): KubeObject | undefined {
    const info = this.#served.find(apiVersion, kind);
    return info === undefined ? undefined : this.read(info, namespace, name);
  }

  /** Empty for a kind that is not served. */
  all(apiVersion: string, kind: string, selection: Selection = {}): KubeObject[] {
    const info = this.#served.find(apiVersion, kind);
    return info === undefined ? [] : this.list(info, selection);
  }

  read(kind: KindInfo, namespace: string | undefined, name: string): KubeObject | undefined {
    const found = this.#ledger.objects.get(kind, namespace, name);
    return found === undefined ? undefined : viewOf(found, kind);
  }

  list(kind: KindInfo, selection: Selection = {}): KubeObject[] {
    return this.#ledger.objects
      .all(kind)
      .map((found) => viewOf(found, kind))
      .filter(selects(selection));
  }

  /** Throws 409 if the object already exists. */
  create(kind: KindInfo, object: KubeObject, by: Write): KubeObject {
    if (this.read(kind, object.metadata.namespace, object.metadata.name) !== undefined) {
      throw new KubeError(409, 'AlreadyExists', `${kind.plural} "${object.metadata.name}" already exists`);
    }
    return this.#update(kind, object, by);
  }

  /** Throws 409 if the object has a stale resourceVersion. */
  replace(kind: KindInfo, object: KubeObject, by: Write): KubeObject {
    mustBeLatest(kind, object, this.#mustRead(kind, object.metadata));
    return this.#update(kind, object, by);
  }

  /**
   * Server-side apply; creates a missing object. Throws 409 for a stale resourceVersion, and for a field manager
   * conflict unless forced.
   */
  apply(kind: KindInfo, desired: KubeObject, by: Write & { force?: boolean }): KubeObject {
    if (desired.metadata['managedFields'] !== undefined) throw badRequest('metadata.managedFields must be nil');
    const { name, namespace } = desired.metadata;
    const before = this.#ledger.objects.get(kind, namespace, name);
    const identity = { name, ...(kind.namespaced && namespace !== undefined ? { namespace } : {}) };
    const live = before?.object ?? { apiVersion: desired.apiVersion, kind: desired.kind, metadata: identity };
    mustBeLatest(kind, desired, live);
    const { object, owners } = applyFields(live, partOf(kind, desired, by), before?.owners ?? [], {
      manager: by.manager,
      operation: 'Apply',
      subresource: by.subresource ?? '',
      force: by.force === true,
      time: this.#ledger.now,
    });
    return this.#store(kind, object, owners, by);
  }

  delete(kind: KindInfo, namespace: string | undefined, name: string, dryRun = false): KubeObject {
    const live = this.#mustRead(kind, { name, ...(namespace === undefined ? {} : { namespace }) });
    const before = this.#ledger.objects.get(kind, namespace, name);
    if (dryRun || before === undefined) return live;
    if (hasFinalizers(before.object)) {
      const metadata = { ...before.object.metadata, deletionTimestamp: this.#ledger.now };
      return this.#store(kind, { ...before.object, metadata }, before.owners, { manager: 'kube-apiserver' });
    }
    this.#ledger.remove(kind, before);
    this.#sweep(kind, name);
    return live;
  }

  /** Creates or overwrites an object, including its status. Used by simulated cluster components. */
  put(object: KubeObject, manager = 'lab'): KubeObject {
    const kind = this.kind(object.apiVersion, object.kind);
    const written = this.#update(kind, object, { manager });
    if (object['status'] === undefined || !kind.hasStatus) return written;
    return this.#update(kind, object, { manager, subresource: 'status' });
  }

  snapshot(): KubeSnapshot {
    return this.#ledger.snapshot(this.kinds);
  }

  /** Loads a snapshot into a new store. */
  restore(snapshot: KubeSnapshot): void {
    this.#ledger.restore(snapshot);
    for (const crd of this.all('apiextensions.k8s.io/v1', 'CustomResourceDefinition'))
      this.#served.serve(crd.metadata.name, kindsOfCrd(crd));
  }

  #update(kind: KindInfo, object: KubeObject, by: Write): KubeObject {
    const before = this.#ledger.objects.get(kind, object.metadata.namespace, object.metadata.name);
    const live = before?.object;
    const next = by.subresource === 'status' && live !== undefined ? { ...live, status: object['status'] } : object;
    const retained = by.subresource === undefined && kind.hasStatus ? { ...next, status: live?.['status'] } : next;
    const written = stripped({
      ...retained,
      metadata: { ...serverPart(live?.metadata), ...userPart(retained.metadata) },
    });
    const owners = updateFields(live, written, before?.owners ?? [], {
      manager: by.manager,
      operation: 'Update',
      subresource: by.subresource ?? '',
      time: this.#ledger.now,
    });
    return this.#store(kind, written, owners, by);
  }

  #store(kind: KindInfo, desired: KubeObject, owners: Owners, by: Write): KubeObject {
    const { name, namespace } = desired.metadata;
    const isNew = this.#ledger.objects.get(kind, namespace, name) === undefined;
    if (isNew && kind.namespaced) this.#mustHaveNamespace(namespace);
    const { what, object } = this.#ledger.write(kind, desired, owners, by.dryRun === true);
    if (what === 'DELETED') this.#sweep(kind, name);
    if (kind.kind === 'CustomResourceDefinition') {
      if (what === 'ADDED') void this.#establish(kind, name);
      if (what === 'MODIFIED' && this.#served.of(name) !== undefined) this.#served.serve(name, kindsOfCrd(object));
    }
    return object;
  }

  /** Deletes the contents of a deleted Namespace, or the custom resources of a deleted CRD. */
  #sweep(kind: KindInfo, name: string): void {
    const inside = (one: KindInfo) => this.list(one, kind.kind === 'Namespace' ? { namespace: name } : {});
    const orphaned = kind.kind === 'Namespace' ? this.kinds.filter((one) => one.namespaced) : [];
    for (const one of [...orphaned, ...(this.#served.of(name) ?? [])]) {
      for (const object of inside(one)) this.delete(one, object.metadata.namespace, object.metadata.name);
    }
    if (kind.kind === 'CustomResourceDefinition') this.#served.end(name);
  }

  /** Starts serving a CRD's kinds after a short delay and marks it Established. */
  async #establish(kind: KindInfo, name: string): Promise<void> {
    const { clock, establishAfter, signal } = this.#options;
    await clock.sleep(establishAfter, signal);
    const crd = this.read(kind, undefined, name);
    if (signal?.aborted === true || crd === undefined) return;
    this.#served.serve(name, kindsOfCrd(crd));
    const status = establishedStatus(crd, this.#ledger.now);
    this.#update(kind, { ...crd, status }, { manager: 'kube-apiserver', subresource: 'status' });
  }

  #mustRead(kind: KindInfo, { name, namespace }: ObjectMeta): KubeObject {
    const live = this.read(kind, namespace, name);
    if (live === undefined) throw notFound(kind.group, kind.plural, name);
    return live;
  }

  #mustHaveNamespace(namespace: string | undefined): void {
    const found = namespace === undefined ? undefined : this.find('v1', 'Namespace', namespace);
    if (found === undefined) throw notFound('', 'namespaces', namespace ?? '');
  }
}

function mustBeLatest({ plural }: KindInfo, { metadata }: KubeObject, live: KubeObject): void {
  const { resourceVersion, name } = metadata;
  if (resourceVersion !== undefined && resourceVersion !== live.metadata.resourceVersion)
    throw staleWrite(plural, name);
}
