import { Fault } from '../../core/fault.ts';
import type { Millis } from '../../core/values/millis.ts';
import { dig, digList, type KubeObject, nameOf } from './kube-object.ts';
import { pathOf, type Resource, rootOf, unknownResource } from './resource-path.ts';
import { answerOfProgram, proxyTo, type ServicePath } from './service-proxy.ts';
import type { PodCommand } from './wire/exec-in-pod.ts';
import { ownersIn } from './wire/kube-faults.ts';
import { isSuccess, type KubeTransport, openTransport } from './wire/kube-transport.ts';

/** Owner of every field that Rackwright applies. */
export const fieldManager = 'rackwright';

export const isAppliedByUs = (object: KubeObject): boolean =>
  digList(object, 'metadata', 'managedFields').some((one) => dig(one, 'manager') === fieldManager);

/**
 * Asks and changes one cluster. Every request ends within 10 s; faults: `kube/unreachable`, `kube/unavailable` and
 * `kube/not-found` (waiting may help), `kube/forbidden`, `kube/rejected` and `kube/conflict` (the operator must act).
 */
export interface KubeClient {
  /**
   * Server-side apply: the fields given become ours and have these values, fields that we gave before and give no
   * more go away, all others stay. Never by force: `kube/conflict` names who owns a field. Gives the object as it is now.
   */
  apply(object: KubeObject, signal?: AbortSignal): Promise<KubeObject>;
  /**
   * Server-side apply in the name of another manager, whose fields these are. Where it would take fields from others it changes nothing and
   * gives who they are, unless it `isForced`. A dry run changes nothing ever.
   */
  applyFor(
    manager: string,
    object: KubeObject,
    how: ApplyWish,
    signal?: AbortSignal,
  ): Promise<{ readonly object: KubeObject } | { readonly owners: readonly string[] }>;
  /**
   * For lists that several write: the fields given get these values, whole (RFC 7396). With `metadata.resourceVersion` only if nobody
   * has changed the object since, else `kube/unavailable`.
   */
  change(object: KubeObject, signal?: AbortSignal): Promise<void>;
  /** `undefined` when there is no such object, or no such kind yet. */
  get(
    apiVersion: string,
    kind: string,
    name: string,
    namespace?: string,
    signal?: AbortSignal,
  ): Promise<KubeObject | undefined>;
  /** All objects of a kind; of one namespace when it is given. Empty when the kind is not served yet. */
  list(apiVersion: string, kind: string, namespace?: string, signal?: AbortSignal): Promise<readonly KubeObject[]>;
  /** The pods of one node, of all namespaces. */
  podsOn(node: string, signal?: AbortSignal): Promise<readonly KubeObject[]>;
  /** Resolves too when there is no such object. What is to end first (finalizers) may go on after that. */
  delete(apiVersion: string, kind: string, name: string, namespace?: string, signal?: AbortSignal): Promise<void>;
  /**
   * Asks a pod to go, as far as disruption budgets let it: `kube/unavailable` while they do not. Resolves too when there
   * is no such pod; it is gone when it is not listed any more.
   */
  evict(pod: string, namespace: string, signal?: AbortSignal): Promise<void>;
  /** All that the one container of a pod has printed. */
  readLog(pod: string, namespace: string, signal?: AbortSignal): Promise<string>;
  /** What a program prints in a container that runs; `kube/unreachable` unless it ends well within its `deadline`. */
  exec(command: PodCommand, signal?: AbortSignal): Promise<string>;
  /** What a Service answers over HTTP to a GET of this path: the API server asks it for us. */
  askService(service: ServicePath, signal?: AbortSignal): Promise<unknown>;
  /**
   * What a Service answers to a POST, or another `method`, of `body` as JSON, also when it refuses: only it can say why. A fault means that the API server
   * could not ask it, or that nobody answered within `deadline`.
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
  /** Whether the API server says of itself that it is ready; throws only when it does not answer or lets us not ask. */
  readyz(signal?: AbortSignal): Promise<boolean>;
  /** The release of the API server that answers, such as `v1.34.1`. */
  version(signal?: AbortSignal): Promise<string>;
  /** What the API server that answers counts of itself, in the text form of Prometheus. */
  metrics(signal?: AbortSignal): Promise<string>;
  /** The versions that a group is served in, such as `batch/v1`; none for a group that is not there. */
  versionsOf(group: string, signal?: AbortSignal): Promise<readonly string[]>;
  /** All objects of a resource, named as in its path (`cronjobs`); `undefined` when this version does not have it. */
  listResource(apiVersion: string, resource: string, signal?: AbortSignal): Promise<readonly KubeObject[] | undefined>;
  close(): Promise<void>;
}

interface ApplyWish {
  readonly isDryRun?: true;
  readonly isForced?: true;
}

/**
 * A client for the current context of a kubeconfig; the first request reads it and connects. `at`: the address of one API server
 * (`https://10.0.0.11:6443`) that is meant, and no other behind the shared one. Fault `kube/kubeconfig`.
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
    { isDryRun, isForced }: ApplyWish,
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
      // JSON is YAML, and every API server since 1.16 takes it as such.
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
          what: `change ${nameOf(object)}`,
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

    async list(apiVersion, kind, namespace, signal) {
      const items = await absentWhenNotFound(async () => {
        const resource = await resourceOf(apiVersion, kind, signal);
        if (resource === undefined) return [];
        const path = pathOf(apiVersion, resource, namespace);
        const body = await transport.sendForJson({ method: 'GET', path, what: `list ${kind}` }, signal);
        return digList(body, 'items') as readonly KubeObject[];
      });
      // The items of a list of the API carry neither of the two.
      return (items ?? []).map((item) => ({ ...item, apiVersion, kind }));
    },

    async podsOn(node, signal) {
      const path = `${pathOf('v1', pods)}?fieldSelector=${encodeURIComponent(`spec.nodeName=${node}`)}`;
      const body = await transport.sendForJson({ method: 'GET', path, what: `list the pods of ${node}` }, signal);
      return (digList(body, 'items') as readonly KubeObject[]).map((item) => ({
        ...item,
        apiVersion: 'v1',
        kind: 'Pod',
      }));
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
          },
          signal,
        );
      });
    },

    exec: (command, signal) => transport.exec(command, signal),

    askService(service, signal) {
      const what = `ask Service ${service.namespace}/${service.name}`;
      return transport.sendForJson({ method: 'GET', path: proxyTo(service), what }, signal);
    },

    async sendToService(service, { method = 'POST', body, deadline }, signal) {
      const what = `ask Service ${service.namespace}/${service.name}`;
      const request = { method, path: proxyTo(service), what, deadline } as const;
      const reply = await transport.exchange(
        body === undefined ? request : { ...request, contentType: 'application/json', body: JSON.stringify(body) },
        signal,
      );
      return { isAccepted: isSuccess(reply.code), answer: answerOfProgram(reply, what) };
    },

    async readyz(signal) {
      try {
        await transport.send({ method: 'GET', path: '/readyz', what: 'answer /readyz' }, signal);
        return true;
      } catch (thrown) {
        if (thrown instanceof Fault && thrown.code === 'kube/unavailable') return false;
        throw thrown;
      }
    },

    async version(signal) {
      const answer = await transport.sendForJson({ method: 'GET', path: '/version', what: 'say its version' }, signal);
      return String(dig(answer, 'gitVersion'));
    },

    metrics: (signal) => transport.send({ method: 'GET', path: '/metrics', what: 'say what it counts' }, signal),

    async versionsOf(group, signal) {
      const request = { method: 'GET', path: `/apis/${group}`, what: `list the versions of ${group}` } as const;
      const found = await absentWhenNotFound(() => transport.sendForJson(request, signal));
      return digList(found, 'versions').map((one) => String(dig(one, 'groupVersion')));
    },

    async listResource(apiVersion, resource, signal) {
      const request = { method: 'GET', path: `${rootOf(apiVersion)}/${resource}`, what: `list ${resource}` } as const;
      const found = await absentWhenNotFound(() => transport.sendForJson(request, signal));
      return found === undefined ? undefined : (digList(found, 'items') as readonly KubeObject[]);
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
  // `deployments/status` and the like are parts of a resource.
  return (digList(found, 'resources') as readonly Resource[]).filter((one) => !String(dig(one, 'name')).includes('/'));
}

async function absentWhenNotFound<T>(ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await ask();
  } catch (thrown) {
    if (thrown instanceof Fault && thrown.code === 'kube/not-found') return undefined;
    throw thrown;
  }
}
