import { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import type { LinstorOrder } from './linstor-orders.ts';
import { throughController, wantsCertificates } from './tls/through-controller.ts';

/** The REST API of LINSTOR's controller, asked through the Kubernetes API. */
export interface Linstor {
  /** Fault `kube/linstor-unreadable` for an answer of another form. */
  ask<Schema extends z.ZodType>(path: string, schema: Schema): Promise<z.infer<Schema>>;
  /**
   * Has something changed, which takes a minute on slow machines. Fault `kube/linstor-refused`. That it resolves proves nothing: read what
   * is there now.
   */
  send(order: LinstorOrder): Promise<void>;
  /** Has the copies of a node made anew on others. Gives its warnings: a volume that has nowhere to go is one, in an answer 200. */
  evacuate(node: string): Promise<readonly string[]>;
  /** It forgets a node with all its copies, at once and also the last ones. It refuses only while the node is ONLINE. */
  declareLost(node: string): Promise<void>;
}

/** The Service of its REST API, as the Piraeus operator names it in whatever namespace it was given. */
const controller = { name: 'linstor-controller', port: 3370 };

const creating: Millis = minutes(4);

const unreadable = defineFault<{ path: string; why: string }>('kube/linstor-unreadable', {
  kind: 'environment',
  title: ({ path, why }) => `LINSTOR's answer to ${path} cannot be read: ${why}`,
  state: () => 'What state its volumes are in is not known. Nothing was changed.',
  remedy: () =>
    'Wait, its controller may be starting. If it stays so, read the log of the Deployment linstor-controller.',
});

const refused = defineFault<{ path: string; why: string }>('kube/linstor-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, why }) => `LINSTOR refused ${path}: ${why}`,
  state: () => 'What it had done before it stopped stays done: rackwright storage status shows what is there.',
  remedy: () => 'See linstor error-reports list, mend what it says, and run the same command again.',
});

/** Several in one answer; the error is not always the first, and may have no words. */
const calls = z.array(
  z.object({
    ret_code: z.number(),
    message: z.string().optional(),
    details: z.string().optional(),
    error_report_ids: z.array(z.string()).default([]),
  }),
);

/** `undefined` when the cluster has no LINSTOR. Faults: those of the Kubernetes API. */
export async function findLinstor(kube: KubeClient, signal?: AbortSignal): Promise<Linstor | undefined> {
  const services = await kube.list('v1', 'Service', undefined, signal);
  const service = services.find(({ metadata }) => metadata.name === controller.name);
  if (service === undefined) return undefined;
  const { namespace = 'default' } = service.metadata;
  const way = wantsCertificates(service) ? throughController(kube) : kube;
  const read = <Schema extends z.ZodType>(path: string, schema: Schema, said: unknown): z.infer<Schema> => {
    const answer = schema.safeParse(said);
    if (answer.success) return answer.data;
    const [issue] = answer.error.issues;
    throw unreadable({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'another form'}` });
  };
  const order = async (method: LinstorOrder['method'], path: string, body?: object) => {
    const request = { method, body, deadline: creating };
    const { isAccepted, answer } = await way.sendToService({ ...controller, namespace, path }, request, signal);
    const said = read(path, calls, answer);
    const errors = said.filter(({ ret_code }) => isError(ret_code));
    if (!isAccepted || errors.length > 0)
      throw refused({ path, why: (errors[0] ? errors : said).map(wordsOf).join('; ') });
    return said.filter(({ ret_code }) => ret_code < 0).map(wordsOf);
  };
  return {
    ask: async (path, schema) => read(path, schema, await way.askService({ ...controller, namespace, path }, signal)),
    send: async ({ method, path, body }) => {
      await order(method, path, body);
    },
    evacuate: (node) => order('PUT', `/v1/nodes/${node}/evacuate`, { target: [], do_not_target: [] }),
    declareLost: async (node) => {
      await order('DELETE', `/v1/nodes/${node}/lost`);
    },
  };
}

/** Sends one order, where there is a LINSTOR. Faults as of `Linstor.send`. */
export async function tellLinstor(kube: KubeClient, order: LinstorOrder, signal?: AbortSignal): Promise<void> {
  await (await findLinstor(kube, signal))?.send(order);
}

/** The two highest bits of 64 tell errors (10…, negative) from warnings (below those), information and success. */
const isError = (code: number) => code < 0 && code >= -(2 ** 62);

/** The last words of the program that it ran say most. */
function wordsOf({ message, details = '', error_report_ids: reports }: z.infer<typeof calls>[number]): string {
  const [, last = ''] = /Error message:\s*([^]*)/.exec(details) ?? [];
  const words = [message, last.replaceAll(/\s+/g, ' ').trim()].filter(Boolean).join(': ');
  return words === '' ? `see linstor error-reports show ${reports.join(' ')}` : words;
}
