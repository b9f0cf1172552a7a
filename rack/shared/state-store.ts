import { gunzipSync, gzipSync } from 'node:zlib';
import { rackwrightNamespace } from '../../cluster/catalog/cluster-agent/names.ts';
import { digText, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineFault, Fault } from '../../core/fault.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { UseKube } from '../access/cluster-access.ts';

const kindLabel = 'rackwright.dev/state';
const dataKey = 'state.json.gz';

/** Short, because a command that finds Kubernetes down goes on with its local state. */
const requestTimeout: Millis = seconds(5);
const listTimeout: Millis = seconds(60);
const maxAttempts = 5;

const stateUnreadable = defineFault<{ name: string }>('rack/shared-state-unreadable', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `ConfigMap ${rackwrightNamespace}/${name} is not valid Rackwright state`,
  state: () => 'It was not changed.',
  remedy: ({ name }) =>
    `Run kubectl -n ${rackwrightNamespace} delete configmap ${name}. The next run on each computer restores what its journal has.`,
});

export type StateKind = 'journal' | 'control' | 'run' | 'events';

/** Named JSON values in the cluster. All methods throw the faults of the Kubernetes client. */
export interface StateStore {
  get<Value>(name: string): Promise<Value | undefined>;
  list<Value>(kind: StateKind): Promise<ReadonlyMap<string, Value>>;
  /** Replaces a value that only this process writes. */
  put(kind: StateKind, name: string, value: unknown): Promise<void>;
  /**
   * Changes a value that others write too, and returns the result. `change` is called again after a concurrent write,
   * and returns `undefined` to leave the value as it is.
   */
  update<Value>(
    kind: StateKind,
    name: string,
    change: (value: Value | undefined) => Value | undefined,
  ): Promise<Value | undefined>;
  remove(name: string): Promise<void>;
}

/** Stores each value as a compressed ConfigMap, which needs no CRD. The namespace is created by the first write. */
export function stateStore(kube: UseKube): StateStore {
  const request = <T>(send: (client: KubeClient, signal: AbortSignal) => Promise<T>, timeout = requestTimeout) =>
    kube((client) => send(client, AbortSignal.timeout(scaleTimeout(timeout))));
  const read = (name: string) =>
    request((client, signal) => client.get('v1', 'ConfigMap', name, rackwrightNamespace, signal));
  const write = (kind: StateKind, name: string, value: unknown, resourceVersion?: string) =>
    request(async (client, signal) => {
      const version = resourceVersion === undefined ? {} : { resourceVersion };
      const object: KubeObject = {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name, namespace: rackwrightNamespace, labels: { [kindLabel]: kind }, ...version },
        binaryData: { [dataKey]: gzipSync(JSON.stringify(value)).toString('base64') },
      };
      await client.apply(object, signal).catch(async (thrown: unknown) => {
        if (!hasCode(thrown, 'kube/not-found')) throw thrown;
        await client.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: rackwrightNamespace } }, signal);
        await client.apply(object, signal);
      });
    });
  return {
    async get<Value>(name: string) {
      const found = await read(name);
      return found && (decode(found) as Value);
    },
    async list<Value>(kind: StateKind) {
      const selector = `${kindLabel}=${kind}`;
      // A small request first: only an API that responds is given the time that a large list needs.
      await request((client, signal) => client.version(signal));
      const found = await request(
        (client, signal) => client.list('v1', 'ConfigMap', rackwrightNamespace, signal, selector),
        listTimeout,
      );
      return new Map(found.map((one) => [one.metadata.name, decode(one) as Value]));
    },
    put: (kind, name, value) => write(kind, name, value),
    async update<Value>(kind: StateKind, name: string, change: (value: Value | undefined) => Value | undefined) {
      for (let attempt = 1; ; attempt += 1) {
        const found = await read(name);
        const before = found && (decode(found) as Value);
        const after = change(before);
        if (after === undefined) return before;
        try {
          await write(kind, name, after, found?.metadata.resourceVersion);
          return after;
        } catch (thrown) {
          if (attempt === maxAttempts || !hasCode(thrown, 'kube/unavailable')) throw thrown;
        }
      }
    },
    remove: (name) => request((client, signal) => client.delete('v1', 'ConfigMap', name, rackwrightNamespace, signal)),
  };
}

const hasCode = (thrown: unknown, code: string) => thrown instanceof Fault && thrown.code === code;

function decode(object: KubeObject): unknown {
  try {
    return JSON.parse(gunzipSync(Buffer.from(digText(object, 'binaryData', dataKey) ?? '', 'base64')).toString());
  } catch (cause) {
    throw stateUnreadable({ name: object.metadata.name }, { cause });
  }
}

/** For `catch`: turns a failure to reach the shared state into `undefined`, and rethrows a bug. */
export function withoutSharedState(thrown: unknown): undefined {
  if (thrown instanceof Fault && thrown.kind !== 'bug') return undefined;
  throw thrown;
}
