import { Fault } from '../../core/fault.ts';
import type { Millis } from '../../core/values/millis.ts';
import { dig, digList, type KubeObject, nameOf } from './kube-object.ts';
import { listPages } from './list-pages.ts';
import { pathOf, type Resource, rootOf, unknownResource } from './resource-path.ts';
import { parseServiceResponse, proxyTo, type ServicePath } from './service-proxy.ts';
import type { PodCommand } from './wire/exec-in-pod.ts';
import { ownersIn } from './wire/kube-faults.ts';
import { isSuccess, type KubeTransport, openTransport } from './wire/kube-transport.ts';

/** The field manager of everything that Rackwright applies. */
export const fieldManager = 'rackwright';

export const isAppliedByUs = (object: KubeObject): boolean =>
  digList(object, 'metadata', 'managedFields').some((one) => dig(one, 'manager') === fieldManager);

/**
 * A client for one cluster. Requests, and each page of a list, time out after 10 s.
 * Transient faults: `kube/unreachable`, `kube/unavailable`,
 * `kube/not-found`. Faults that need the operator: `kube/forbidden`, `kube/rejected`, `kube/conflict`.
 */
export interface KubeClient {
  /**
   * Server-side apply: sets and owns the given fields, removes fields that were applied before and are now omitted, and
   * leaves all others. Never forces; `kube/conflict` names the owner of a field. Returns the resulting object.
   */
  apply(object: KubeObject, signal?: AbortSignal): Promise<KubeObject>;
  /**
   * Server-side apply as another field manager. On a conflict it changes nothing and returns the owners, unless
   * `isForced` is set. A dry run never changes anything.
   */
  applyFor(
    manager: string,
    object: KubeObject,
    how: ApplyOptions,
    signal?: AbortSignal,
  ): Promise<{ readonly object: KubeObject } | { readonly owners: readonly string[] }>;
  /**
   * JSON merge patch (RFC 7396), for lists with several writers: replaces the given fields entirely. With
   * `metadata.resourceVersion` it throws `kube/unavailable` if the object has changed since.
   */
  change(object: KubeObject, signal?: AbortSignal): Promise<void>;
  /** Returns `undefined` if the object does not exist or its kind is not served yet. */
  get(
    apiVersion: string,
    kind: string,
    name: string,
    namespace?: string,
    signal?: AbortSignal,
  ): Promise<KubeObject | undefined>;
  /** Lists all objects of a kind, optionally in one namespace. Empty if the kind is not served yet. */
  list(
    apiVersion: string,
    kind: string,
    namespace?: string,
    signal?: AbortSignal,
    labelSelector?: string,
  ): Promise<readonly KubeObject[]>;
  /** Lists the pods on one node, in all namespaces. */
  podsOn(node: string, signal?: AbortSignal): Promise<readonly KubeObject[]>;
  /** Also resolves if the object does not exist. Finalizers may still be running afterwards. */
  delete(apiVersion: string, kind: string, name: string, namespace?: string, signal?: AbortSignal): Promise<void>;
  /**
   * Evicts a pod. Throws `kube/unavailable` while a PodDisruptionBudget forbids it. Also resolves if the pod does not
   * exist; it is gone only once it is no longer listed.
   */
  evict(pod: string, namespace: string, signal?: AbortSignal): Promise<void>;
  /** Reads the full log of a single-container pod. */
  readLog(pod: string, namespace: string, signal?: AbortSignal): Promise<string>;
  /**
   * Runs a command in a container and returns its output. Throws `kube/unreachable` unless it succeeds within its
   * `deadline`.
   */
  exec(command: PodCommand, signal?: AbortSignal): Promise<string>;
  /** Sends a GET to a Service through the API server proxy. */
  getFromService(service: ServicePath, signal?: AbortSignal): Promise<unknown>;
  /**
   * Sends `body` as JSON to a Service, by POST unless `method` is set. Also returns error responses, because only the
   * Service can explain them. A fault means that the API server could not reach it or that `deadline` passed.
   */
  sendToService(
    service: ServicePath,
    request: {
      readonly method?: 'POST' | 'PUT' | 'DELETE';
      readonly body?: object | undefined;
      readonly deadline: Millis;
    },
    signal?: AbortSignal,
  ): Promise<{ readonly isAccepted: boolean; readonly answer: unknown }>;
  /** Whether the API server reports ready. Throws only if it is unreachable or the request is not authorized. */
  readyz(signal?: AbortSignal): Promise<boolean>;
  /** The version of the responding API server, such as `v1.34.1`. */
  version(signal?: AbortSignal): Promise<string>;
  /** The metrics of the responding API server, in Prometheus text format. */
  metrics(signal?: AbortSignal): Promise<string>;
  /** The served versions of a group, such as `batch/v1`. Empty for an unknown group. */
  versionsOf(group: string, signal?: AbortSignal): Promise<readonly string[]>;
  /** Lists all objects of a resource by its plural name (`cronjobs`); `undefined` if this version does not serve it. */
  listResource(apiVersion: string, resource: string, signal?: AbortSignal): Promise<readonly KubeObject[] | undefined>;
  close(): Promise<void>;
}

interface ApplyOptions {
  readonly isDryRun?: true;
  readonly isForced?: true;
}

/**
 * Creates a client for the current context of a kubeconfig, which is parsed on the first request. `at` targets one API
 * server (`https://10.0.0.11:6443`) instead of the VIP. Fault `kube/kubeconfig`.
 */
export function connectKube(kubeconfigText: string, at?: string): KubeClient {
  const transport = openTransport(kubeconfigText, at);
  const kinds = new Map<string, Resource>();

  const resourceOf = async (apiVersion: string, kind: string, signal?: AbortSignal) => {
    const known = kinds.get(`${apiVersion}/${kind}`);
    if (known !== undefined) return known;
    for (const resource of await discover(transport, apiVersion, signal)) {
      kinds.set(`${apiVersion}/${resource.kind}`, resource);
    }
    return kinds.get(`${apiVersion}/${kind}`);
  };

  const applyAs = async (
    manager: string,
    object: KubeObject,
    { isDryRun, isForced }: ApplyOptions,
    signal?: AbortSignal,
  ): Promise<KubeObject> => {
    const { apiVersion, kind, metadata } = object;
    const resource = (await resourceOf(apiVersion, kind, signal)) ?? unknownResource(kind);
    const query = new URLSearchParams({
      fieldManager: manager,
      ...(isDryRun ? { dryRun: 'All' } : {}),
      ...(isForced ? { force: 'true' } : {}),
    });
    const request = {
      method: 'PATCH',
      path: `${pathOf(apiVersion, resource, metadata.namespace, metadata.name)}?${query.toString()}`,
      // JSON is valid YAML, and every API server since 1.16 accepts it here.
      contentType: 'application/apply-patch+yaml',
      body: JSON.stringify(object),
      what: `apply ${nameOf(object)}`,
      isSecret: kind === 'Secret',
    } as const;
    return (await transport.sendForJson(request, signal)) as KubeObject;
  };

  return {
    apply: (object, signal) => applyAs(fieldManager, object, {}, signal),

    async applyFor(manager, object, how, signal) {
      try {
        return { object: await applyAs(manager, object, how, signal) };
      } catch (thrown) {
        if (thrown instanceof Fault && thrown.code === 'kube/conflict') return { owners: ownersIn(thrown) };
        throw thrown;
      }
    },

    async change(object, signal) {
      const { apiVersion, kind, metadata } = object;
      const resource = await resourceOf(apiVersion, kind, signal);
      if (resource === undefined) return;
      await transport.send(
        {
          method: 'PATCH',
          path: `${pathOf(apiVersion, resource, metadata.namespace, metadata.name)}?fieldManager=${fieldManager}`,
          contentType: 'application/merge-patch+json',
          body: JSON.stringify(object),
          what: `patch ${nameOf(object)}`,
        },
        signal,
      );
    },

    async get(apiVersion, kind, name, namespace, signal) {
      return absentWhenNotFound(async () => {
        const resource = await resourceOf(apiVersion, kind, signal);
        if (resource === undefined) return undefined;
        const what = `get ${nameOf({ kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } })}`;
        const path = pathOf(apiVersion, resource, namespace, name);
        return (await transport.sendForJson({ method: 'GET', path, what }, signal)) as KubeObject;
      });
    },

    async list(apiVersion, kind, namespace, signal, labelSelector) {
      const items = await absentWhenNotFound(async () => {
        const resource = await resourceOf(apiVersion, kind, signal);
        if (resource === undefined) return [];
        const path = pathOf(apiVersion, resource, namespace);
        return listPages(transport, { path, labelSelector, what: `list ${kind}` }, signal);
      });
      // Items in a list response have neither apiVersion nor kind.
      return (items ?? []).map((item) => ({ ...item, apiVersion, kind }));
    },

    async podsOn(node, signal) {
      const request = {
        path: pathOf('v1', pods),
        fieldSelector: `spec.nodeName=${node}`,
        what: `list the pods on ${node}`,
      };
      return (await listPages(transport, request, signal)).map((item) => ({ ...item, apiVersion: 'v1', kind: 'Pod' }));
    },

    async delete(apiVersion, kind, name, namespace, signal) {
      await absentWhenNotFound(async () => {
        const resource = await resourceOf(apiVersion, kind, signal);
        if (resource === undefined) return;
        const what = `delete ${nameOf({ kind, metadata: { name, ...(namespace === undefined ? {} : { namespace }) } })}`;
        await transport.send({ method: 'DELETE', path: pathOf(apiVersion, resource, namespace, name), what }, signal);
      });
    },

    readLog(pod, namespace, signal) {
      const what = `read the log of Pod ${namespace}/${pod}`;
      return transport.send({ method: 'GET', path: `${pathOf('v1', pods, namespace, pod)}/log`, what }, signal);
    },

    async evict(pod, namespace, signal) {
      await absentWhenNotFound(async () => {
        const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod, namespace } };
        await transport.send(
          {
            method: 'POST',
            path: `${pathOf('v1', pods, namespace, pod)}/eviction`,
            contentType: 'application/json',
            body: JSON.stringify(eviction),
            what: `evict Pod ${namespace}/${pod}`,
            isRetriedByCaller: true,
          },
          signal,
        );
      });
    },

    exec: (command, signal) => transport.exec(command, signal),

    getFromService(service, signal) {
      const what = `query Service ${service.namespace}/${service.name}`;
      return transport.sendForJson({ method: 'GET', path: proxyTo(service), what }, signal);
    },

    async sendToService(service, { method = 'POST', body, deadline }, signal) {
      const what = `query Service ${service.namespace}/${service.name}`;
      const request = { method, path: proxyTo(service), what, deadline } as const;
      const reply = await transport.exchange(
        body === undefined ? request : { ...request, contentType: 'application/json', body: JSON.stringify(body) },
        signal,
      );
      return { isAccepted: isSuccess(reply.code), answer: parseServiceResponse(reply, what) };
    },

    async readyz(signal) {
      try {
        await transport.send({ method: 'GET', path: '/readyz', what: 'get /readyz', isRetriedByCaller: true }, signal);
        return true;
      } catch (thrown) {
        if (thrown instanceof Fault && thrown.code === 'kube/unavailable') return false;
        throw thrown;
      }
    },

    async version(signal) {
      const answer = await transport.sendForJson({ method: 'GET', path: '/version', what: 'get /version' }, signal);
      return String(dig(answer, 'gitVersion'));
    },

    metrics: (signal) => transport.send({ method: 'GET', path: '/metrics', what: 'get /metrics' }, signal),

    async versionsOf(group, signal) {
      const request = { method: 'GET', path: `/apis/${group}`, what: `list the versions of ${group}` } as const;
      const found = await absentWhenNotFound(() => transport.sendForJson(request, signal));
      return digList(found, 'versions').map((one) => String(dig(one, 'groupVersion')));
    },

    listResource(apiVersion, resource, signal) {
      const request = { path: `${rootOf(apiVersion)}/${resource}`, what: `list ${resource}` };
      return absentWhenNotFound(() => listPages(transport, request, signal));
    },

    close: () => transport.close(),
  };
}

const pods = unknownResource('Pod');

async function discover(transport: KubeTransport, apiVersion: string, signal?: AbortSignal): Promise<Resource[]> {
  const found = await absentWhenNotFound(async () => {
    const request = { method: 'GET', path: rootOf(apiVersion), what: `list the kinds of ${apiVersion}` } as const;
    return transport.sendForJson(request, signal);
  });
  // Skip subresources such as `deployments/status`.
  return (digList(found, 'resources') as readonly Resource[]).filter((one) => !String(dig(one, 'name')).includes('/'));
}

async function absentWhenNotFound<T>(call: () => Promise<T>): Promise<T | undefined> {
  try {
    return await call();
  } catch (thrown) {
    if (thrown instanceof Fault && thrown.code === 'kube/not-found') return undefined;
    throw thrown;
  }
}
