import { dig } from './kube-object.ts';
import { pathOf, unknownResource } from './resource-path.ts';
import { faultFromResponse } from './wire/kube-faults.ts';
import { isSuccess, type KubeReply } from './wire/kube-transport.ts';

/** An HTTP path on a Service. */
export interface ServicePath {
  readonly name: string;
  readonly namespace: string;
  readonly port: number;
  readonly path: string;
}

/** The API server proxy path for a Service. */
export function proxyTo({ name, namespace, port, path }: ServicePath): string {
  return `${pathOf('v1', unknownResource('Service'), namespace)}/http:${name}:${port}/proxy${path}`;
}

/**
 * Parses the response of a proxied Service. A `Status` comes from the API server, which could not reach the Service; a
 * non-JSON body comes from an intermediary. Both are thrown as faults.
 */
export function parseServiceResponse({ code, body }: KubeReply, what: string): unknown {
  let answer: unknown;
  try {
    answer = JSON.parse(body);
  } catch {
    answer = { kind: 'Status', message: body.slice(0, 200) };
  }
  if (dig(answer, 'kind') !== 'Status') return answer;
  throw faultFromResponse({ server: 'the cluster', what, isSecret: false }, isSuccess(code) ? 502 : code, answer);
}
