import { dig } from './kube-object.ts';
import { pathOf, unknownResource } from './resource-path.ts';
import { faultOfAnswer } from './wire/kube-faults.ts';
import { isSuccess, type KubeReply } from './wire/kube-transport.ts';

/** A path that the program behind a Service serves over HTTP. */
export interface ServicePath {
  readonly name: string;
  readonly namespace: string;
  readonly port: number;
  readonly path: string;
}

/** Where the API server asks a Service for us. */
export function proxyTo({ name, namespace, port, path }: ServicePath): string {
  return `${pathOf('v1', unknownResource('Service'), namespace)}/http:${name}:${port}/proxy${path}`;
}

/**
 * What the program behind a Service answered. The API server speaks in a `Status` where it could not ask the program, and what is in between
 * in no JSON at all.
 */
export function answerOfProgram({ code, body }: KubeReply, what: string): unknown {
  let answer: unknown;
  try {
    answer = JSON.parse(body);
  } catch {
    answer = { kind: 'Status', message: body.slice(0, 200) };
  }
  if (dig(answer, 'kind') !== 'Status') return answer;
  throw faultOfAnswer({ server: 'the cluster', what, isSecret: false }, isSuccess(code) ? 502 : code, answer);
}
