import { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import type { LinstorRequest } from './linstor-requests.ts';
import { requiresTls, throughController } from './tls/through-controller.ts';

/** The REST API of the LINSTOR controller, reached through the Kubernetes API. */
export interface Linstor {
  /** Sends a GET. Throws `kube/linstor-unreadable` if the response does not match the schema. */
  get<Schema extends z.ZodType>(path: string, schema: Schema): Promise<z.infer<Schema>>;
  /**
   * Sends a change, which can take a minute on slow machines. Fault `kube/linstor-refused`. Success proves nothing:
   * verify with a read.
   */
  send(request: LinstorRequest): Promise<void>;
  /**
   * Moves the replicas of a node to other nodes and returns the warnings. A volume that cannot be placed is only a
   * warning in a 200 response.
   */
  evacuate(node: string): Promise<readonly string[]>;
  /**
   * Removes a node and all its replicas at once, even the last replica of a volume. LINSTOR refuses only while the node
   * is ONLINE.
   */
  declareLost(node: string): Promise<void>;
}

/** The Service of the REST API. The Piraeus operator uses this name in whichever namespace it runs. */
const controller = { name: 'linstor-controller', port: 3370 };

const changeTimeout: Millis = minutes(4);

const unreadable = defineFault<{ path: string; why: string }>('kube/linstor-unreadable', {
  kind: 'environment',
  title: ({ path, why }) => `Cannot parse the LINSTOR response to ${path}: ${why}`,
  state: () => 'The state of the volumes is unknown. Nothing was changed.',
  remedy: () =>
    'Wait; the controller may be starting. If this persists, check the logs of Deployment linstor-controller.',
});

const refused = defineFault<{ path: string; why: string }>('kube/linstor-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, why }) => `LINSTOR refused ${path}: ${why}`,
  state: () => 'Changes made before the error remain. rackwright storage status shows the current state.',
  remedy: () => 'Check linstor error-reports list, fix the cause, and run the same command again.',
});

/** A response has several results. The error is not always first and may have no message. */
const calls = z.array(
  z.object({
    ret_code: z.number(),
    message: z.string().optional(),
    details: z.string().optional(),
    error_report_ids: z.array(z.string()).default([]),
  }),
);

/** Finds the LINSTOR controller; `undefined` if the cluster has none. Throws the faults of the Kubernetes API. */
export async function findLinstor(kube: KubeClient, signal?: AbortSignal): Promise<Linstor | undefined> {
  const services = await kube.list('v1', 'Service', undefined, signal);
  const service = services.find(({ metadata }) => metadata.name === controller.name);
  if (service === undefined) return undefined;
  const { namespace = 'default' } = service.metadata;
  const transport = requiresTls(service) ? throughController(kube) : kube;
  const read = <Schema extends z.ZodType>(path: string, schema: Schema, response: unknown): z.infer<Schema> => {
    const answer = schema.safeParse(response);
    if (answer.success) return answer.data;
    const [issue] = answer.error.issues;
    throw unreadable({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'unexpected format'}` });
  };
  const request = async (method: LinstorRequest['method'], path: string, body?: object) => {
    const request = { method, body, deadline: changeTimeout };
    const { isAccepted, answer } = await transport.sendToService({ ...controller, namespace, path }, request, signal);
    const response = read(path, calls, answer);
    const errors = response.filter(({ ret_code }) => isError(ret_code));
    if (!isAccepted || errors.length > 0)
      throw refused({ path, why: (errors[0] ? errors : response).map(describeResult).join('; ') });
    return response.filter(({ ret_code }) => ret_code < 0).map(describeResult);
  };
  return {
    get: async (path, schema) =>
      read(path, schema, await transport.getFromService({ ...controller, namespace, path }, signal)),
    send: async ({ method, path, body }) => {
      await request(method, path, body);
    },
    evacuate: (node) => request('PUT', `/v1/nodes/${node}/evacuate`, { target: [], do_not_target: [] }),
    declareLost: async (node) => {
      await request('DELETE', `/v1/nodes/${node}/lost`);
    },
  };
}

/** Sends one request if the cluster has LINSTOR. Throws the faults of `Linstor.send`. */
export async function sendToLinstor(kube: KubeClient, request: LinstorRequest, signal?: AbortSignal): Promise<void> {
  await (await findLinstor(kube, signal))?.send(request);
}

/**
 * The top two of the 64 bits distinguish errors (negative, down to -2^62) from warnings (lower still), info and
 * success.
 */
const isError = (code: number) => code < 0 && code >= -(2 ** 62);

/** Formats a result, including the error output of the external program, which is the most useful part. */
function describeResult({ message, details = '', error_report_ids: reports }: z.infer<typeof calls>[number]): string {
  const [, last = ''] = /Error message:\s*([^]*)/.exec(details) ?? [];
  const words = [message, last.replaceAll(/\s+/g, ' ').trim()].filter(Boolean).join(': ');
  return words === '' ? `see linstor error-reports show ${reports.join(' ')}` : words;
}
