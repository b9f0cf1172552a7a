import { type Metadata, status } from '@grpc/grpc-js';
import type { TalosNode } from '../node/talos-node.ts';
import { dialFrom } from './proxy-backend.ts';
import { Refusal } from './talos-call.ts';

/** The nodes that handle a call. */
export type Route =
  | { readonly kind: 'one'; readonly target: Target }
  | { readonly kind: 'many'; readonly targets: readonly Target[] };

export interface Target {
  /** The address or hostname that the caller sent. */
  readonly name: string;
  /** The error of apid if the target is unreachable. */
  readonly node: TalosNode | Refusal;
  /** Aborted when the target's API stops. */
  readonly gone: AbortSignal | undefined;
}

/** Services that support multi-node requests. */
const oneToMany: ReadonlySet<string> = new Set([
  'machine.MachineService',
  'cluster.ClusterService',
  'inspect.InspectService',
  'storage.StorageService',
  'time.TimeService',
]);

/**
 * Routes a call by its `node` and `nodes` metadata, as apid does. Maintenance mode ignores both. Only control planes
 * have the client certificate needed to proxy calls.
 */
export function routeOf(node: TalosNode, service: string, metadata: Metadata): Route {
  const own: Target = { name: '', node, gone: undefined };
  const one = fieldsOf(metadata, 'node');
  const many = fieldsOf(metadata, 'nodes');
  if (!node.isConfigured || (one.length === 0 && many.length === 0)) return { kind: 'one', target: own };
  if (metadata.get('proxyfrom').length > 0) return { kind: 'one', target: own };
  const isSelf = (name: string) => name === node.address || name === node.hostname || name === '127.0.0.1';
  const targetOf = (name: string): Target => {
    if (isSelf(name)) return { ...own, name };
    const found = dialFrom(node, name);
    return found instanceof Refusal
      ? { name, node: found, gone: undefined }
      : { name, node: found.node, gone: found.gone };
  };
  if (one.length > 1) throw new Refusal(status.INVALID_ARGUMENT, 'node metadata must be single-valued');
  if (one.length === 0 && !oneToMany.has(service)) {
    throw new Refusal(status.INVALID_ARGUMENT, 'one-2-many proxying is not supported');
  }
  const names = one.length === 1 ? one : many;
  if (node.config?.type === 'worker' && !(names.length === 1 && names.every(isSelf))) {
    throw new Refusal(status.PERMISSION_DENIED, 'no request forwarding');
  }
  const targets = names.map(targetOf);
  const [first] = targets;
  return one.length === 1 && first !== undefined ? { kind: 'one', target: first } : { kind: 'many', targets };
}

/** Node's HTTP/2 joins repeated headers with a comma and a space. A value with a bare comma stays one invalid name. */
const fieldsOf = (metadata: Metadata, name: string) => metadata.get(name).flatMap((value) => String(value).split(', '));
