import { Agent } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineFault } from '../../../core/fault.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { execInPod, type PodCommand } from './exec-in-pod.ts';
import { httpsRequest } from './https-request.ts';
import { faultFromResponse, type RequestContext, unreachableFault } from './kube-faults.ts';
import type { Exec, KubeConfig } from './kube-library.ts';
import { retryAfter } from './retry-after.ts';

export interface KubeRequest {
  readonly method: 'GET' | 'PATCH' | 'POST' | 'PUT' | 'DELETE';
  /** Includes the query string. */
  readonly path: string;
  readonly body?: string;
  readonly contentType?: string;
  readonly what: string;
  readonly isSecret?: boolean;
  /** Defaults to 10 s. */
  readonly deadline?: Millis;
  /** A refusal is an answer that the caller polls for, so Retry-After is ignored. */
  readonly isRetriedByCaller?: true;
}

export interface KubeReply {
  readonly code: number;
  readonly body: string;
  /** The Retry-After header. */
  readonly retryAfter?: string | undefined;
}

/** An authenticated connection to an API server. Every request has a deadline. */
export interface KubeTransport {
  /** Returns the response whatever its status code. Throws only if there is no response. */
  exchange(request: KubeRequest, signal?: AbortSignal): Promise<KubeReply>;
  /**
   * Returns the body of a 2xx response. Follows Retry-After, for waits that add up to the deadline at most. Anything
   * else throws a fault from kube-faults.ts.
   */
  send(request: KubeRequest, signal?: AbortSignal): Promise<string>;
  /**
   * Returns the parsed body of a 2xx response. A non-JSON body is not from the API server and counts as unreachable.
   */
  sendForJson(request: KubeRequest, signal?: AbortSignal): Promise<unknown>;
  /** Always uses the server in the kubeconfig. */
  exec(command: PodCommand, signal?: AbortSignal): Promise<string>;
  close(): Promise<void>;
}

const badKubeconfig = defineFault<{ why: string }>('kube/kubeconfig', {
  kind: 'operator',
  exitCode: 4,
  title: ({ why }) => `The kubeconfig cannot be used: ${why}`,
  state: () => 'No request was sent to the cluster.',
  remedy: () => 'Regenerate the kubeconfig from the cluster secrets.',
});

const defaultDeadline: Millis = seconds(10);

/** The server may have closed a connection that was idle for longer, which would fail the next request. */
const idleLimit: Millis = seconds(4);

/**
 * Creates a lazy transport: the first request loads the client library, parses the kubeconfig and connects. `at` is one
 * API server's address, used instead of the VIP in the kubeconfig. The library provides kubeconfig parsing, TLS and
 * credentials. Its typed API is bypassed, because its serializer drops every field that it would rename (`default`,
 * `enum`, `from`, `x-kubernetes-*`).
 */
export function openTransport(kubeconfigText: string, at?: string): KubeTransport {
  let opened: Promise<Opened> | undefined;
  const pool = new Agent({ keepAlive: true, timeout: idleLimit });

  const sendRequest = async (
    { config, server }: Opened,
    { method, path, contentType, body }: KubeRequest,
    signal: AbortSignal,
  ): Promise<KubeReply> => {
    const type = contentType === undefined ? {} : { 'Content-Type': contentType };
    const options = { method, signal, headers: { Accept: 'application/json', 'User-Agent': 'rackwright', ...type } };
    await config.applyToHTTPSOptions(options);
    // The library's agent has no keep-alive, but it is needed for proxy support.
    const agentOption = config.getCurrentCluster()?.proxyUrl === undefined ? { agent: pool } : {};
    return httpsRequest(`${server}${path}`, { ...options, ...agentOption }, body);
  };

  const opening = () => (opened ??= open(kubeconfigText, at));
  const contextOf = async ({
    what,
    isSecret = false,
  }: Pick<KubeRequest, 'what' | 'isSecret'>): Promise<RequestContext> => ({
    server: (await opening()).server,
    what,
    isSecret,
  });

  const withDeadline = async <T>(
    request: Pick<KubeRequest, 'what' | 'isSecret' | 'deadline'>,
    signal: AbortSignal | undefined,
    work: (opened: Opened, ended: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const context = await contextOf(request);
    const deadline = scaleTimeout(request.deadline ?? defaultDeadline);
    const late = AbortSignal.timeout(deadline);
    try {
      return await work(await opening(), signal === undefined ? late : AbortSignal.any([signal, late]));
    } catch (thrown) {
      // The idle connections lead to the same server, which may be gone.
      for (const socket of Object.values(pool.freeSockets).flat()) socket?.destroy();
      if (signal?.aborted === true) throw unreachableFault(context, 'the request was cancelled');
      const why = late.aborted ? `timed out after ${deadline / 1000} s` : rootCauseMessage(thrown);
      throw unreachableFault(context, why, { isTimeout: late.aborted || why.includes('ETIMEDOUT') });
    }
  };

  const transport: KubeTransport = {
    exchange: (request, signal) =>
      withDeadline(request, signal, (access, ended) => sendRequest(access, request, ended)),
    exec: (command, signal) =>
      withDeadline({ ...command, what: `exec in Pod ${command.namespace}/${command.pod}` }, signal, ({ exec }, ended) =>
        execInPod(exec, command, ended),
      ),
    async send(request, signal) {
      for (let left: number = scaleTimeout(request.deadline ?? defaultDeadline); ; ) {
        const reply = await transport.exchange(request, signal);
        if (isSuccess(reply.code)) return reply.body;
        const wait = retryAfter(request, reply) ?? Infinity;
        left -= wait;
        if (left < 0) throw faultFromResponse(await contextOf(request), reply.code, parseStatus(reply.body));
        // After an abort, the next exchange reports the cancellation.
        await sleep(wait, undefined, { signal }).catch(() => undefined);
      }
    },
    async sendForJson(request, signal) {
      const body = await transport.send(request, signal);
      try {
        return JSON.parse(body) as unknown;
      } catch {
        throw unreachableFault(await contextOf(request), 'the response is not JSON; a proxy may have answered');
      }
    },
    async close() {
      pool.destroy();
    },
  };
  return transport;
}

export const isSuccess = (code: number): boolean => code >= 200 && code <= 299;

interface Opened {
  readonly exec: Exec;
  readonly config: KubeConfig;
  readonly server: string;
}

/** Parses the kubeconfig. A parser error may quote the private key, so it is neither shown nor kept as a cause. */
async function open(text: string, at: string | undefined): Promise<Opened> {
  const library = await import('./kube-library.ts');
  const config = new library.KubeConfig();
  try {
    config.loadFromString(text);
  } catch {
    throw badKubeconfig({ why: 'it is not valid kubeconfig YAML' });
  }
  const server = at ?? config.getCurrentCluster()?.server;
  if (server === undefined) throw badKubeconfig({ why: 'its current context names no cluster' });
  if (!server.startsWith('https://')) throw badKubeconfig({ why: `${server} is not an https address` });
  if (config.getCurrentUser() === null) throw badKubeconfig({ why: 'its current context names no user' });
  return { exec: new library.Exec(config), config, server: server.replace(/\/+$/, '') };
}

function parseStatus(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return { message: body.slice(0, 200) };
  }
}

/** Returns the message of the innermost cause, such as `connect ECONNREFUSED 10.0.0.5:6443`. */
function rootCauseMessage(thrown: unknown): string {
  let at = thrown;
  while (at instanceof Error && at.cause instanceof Error) at = at.cause;
  if (!(at instanceof Error)) return String(at);
  return at.message === '' && 'code' in at ? String(at.code) : at.message;
}
