import { dig } from '../../cluster/kube/kube-object.ts';
import { KubeError } from './objects/kube-status.ts';
import type { KubeStore } from './objects/kube-store.ts';
import type { ServiceResponse } from './pods/workloads.ts';

/**
 * Handles a Service proxy request. A GET is served from the ConfigMap named like the Service, if it has the path as a
 * key (dots for slashes). Otherwise the simulated program of that name responds. Returns `undefined` for other
 * requests.
 */
export function proxyToService(
  store: KubeStore,
  { method, body }: { readonly method: string; readonly body: string },
  parts: readonly string[],
): ServiceResponse | undefined {
  const [, , , namespace, services, port, proxy, ...path] = parts;
  if (services !== 'services' || proxy !== 'proxy') return undefined;
  const name = port?.split(':')[1] ?? '';
  const stubbed = dig(store.find('v1', 'ConfigMap', name, namespace), 'data', path.join('.'));
  if (method === 'GET' && typeof stubbed === 'string') return { status: 200, answer: JSON.parse(stubbed) as object };
  const isThere = store.find('v1', 'Service', name, namespace) !== undefined;
  const answer = isThere ? store.workloads.programs.get(name)?.(method, path.join('/'), body) : undefined;
  if (answer === undefined) throw new KubeError(503, 'ServiceUnavailable', 'no endpoints available for service');
  return answer;
}
