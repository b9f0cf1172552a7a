import { Agent } from 'node:https';
import { defineFault } from '../../../core/fault.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { askOverHttps } from './ask-over-https.ts';
import { execInPod, type PodCommand } from './exec-in-pod.ts';
import { type Asked, faultOfAnswer, faultOfSilence } from './kube-faults.ts';
import type { Exec, KubeConfig } from './kube-library.ts';

export interface KubeRequest {
  readonly method: 'GET' | 'PATCH' | 'POST' | 'PUT' | 'DELETE';
  /** With its query string. */
  readonly path: string;
  readonly body?: string;
  readonly contentType?: string;
  readonly what: string;
  readonly isSecret?: boolean;
  /** 10 s when left out. */
  readonly deadline?: Millis;
}

export interface KubeReply {
  readonly code: number;
  readonly body: string;
}

/** One authenticated connection to an API server; every request has a deadline. */
export interface KubeTransport {
  /** The answer as it came, whatever its code; only silence is a fault. */
  exchange(request: KubeRequest, signal?: AbortSignal): Promise<KubeReply>;
  /** The body of a 2xx answer; any other answer and silence are faults of kube-faults.ts. */
  send(request: KubeRequest, signal?: AbortSignal): Promise<string>;
  /** The value in the body of a 2xx answer; one that is no JSON is somebody else's, and as good as silence. */
  sendForJson(request: KubeRequest, signal?: AbortSignal): Promise<unknown>;
  /** Always at the server of the kubeconfig. */
  exec(command: PodCommand, signal?: AbortSignal): Promise<string>;
  close(): Promise<void>;
}

const badKubeconfig = defineFault<{ why: string }>('kube/kubeconfig', {
  kind: 'operator',
  exitCode: 4,
  title: ({ why }) => `The kubeconfig cannot be used: ${why}`,
  state: () => 'Nothing was asked of the cluster.',
  remedy: () => 'Write the kubeconfig again from the secrets of the cluster.',
});

const usualDeadline: Millis = seconds(10);

/** A connection that lay unused for longer may have been ended by the other side, which the next request would be the first to learn. */
const idleLimit: Millis = seconds(4);

/**
 * `at`: an API server's own address, instead of the shared one of the kubeconfig. Opens nothing yet: the first request loads the client
 * library, reads the kubeconfig, and connects. The library gives kubeconfig, TLS and credentials. Its typed API is passed by, because its
 * serializer drops every field that it would rename (`default`, `enum`, `from`, `x-kubernetes-*`).
 */
export function openTransport(kubeconfigText: string, at?: string): KubeTransport {
  let opened: Promise<Opened> | undefined;
  const pool = new Agent({ keepAlive: true, timeout: idleLimit });

  const ask = async (
    { config, server }: Opened,
    { method, path, contentType, body }: KubeRequest,
    signal: AbortSignal,
  ): Promise<KubeReply> => {
    const type = contentType === undefined ? {} : { 'Content-Type': contentType };
    const options = { method, signal, headers: { Accept: 'application/json', 'User-Agent': 'rackwright', ...type } };
    await config.applyToHTTPSOptions(options);
    // The library's agent keeps no connection, but knows the way through a proxy.
    const way = config.getCurrentCluster()?.proxyUrl === undefined ? { agent: pool } : {};
    return askOverHttps(`${server}${path}`, { ...options, ...way }, body);
  };

  const opening = () => (opened ??= open(kubeconfigText, at));
  const askedOf = async ({ what, isSecret = false }: Pick<KubeRequest, 'what' | 'isSecret'>): Promise<Asked> => ({
    server: (await opening()).server,
    what,
    isSecret,
  });

  const inTime = async <T>(
    request: Pick<KubeRequest, 'what' | 'isSecret' | 'deadline'>,
    signal: AbortSignal | undefined,
    work: (opened: Opened, ended: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const asked = await askedOf(request);
    const { deadline = usualDeadline } = request;
    const late = AbortSignal.timeout(deadline);
    try {
      return await work(await opening(), signal === undefined ? late : AbortSignal.any([signal, late]));
    } catch (thrown) {
      if (signal?.aborted === true) throw faultOfSilence(asked, 'the request was given up');
      throw faultOfSilence(asked, late.aborted ? `no answer within ${deadline / 1000} s` : sentenceOf(thrown));
    }
  };

  const transport: KubeTransport = {
    exchange: (request, signal) => inTime(request, signal, (access, ended) => ask(access, request, ended)),
    exec: (command, signal) =>
      inTime(
        { ...command, what: `run a program in Pod ${command.namespace}/${command.pod}` },
        signal,
        ({ exec }, ended) => execInPod(exec, command, ended),
      ),
    async send(request, signal) {
      const { code, body } = await transport.exchange(request, signal);
      if (isSuccess(code)) return body;
      throw faultOfAnswer(await askedOf(request), code, parseStatus(body));
    },
    async sendForJson(request, signal) {
      const body = await transport.send(request, signal);
      try {
        return JSON.parse(body) as unknown;
      } catch {
        throw faultOfSilence(
          await askedOf(request),
          'what came back is no JSON; something in between may have answered',
        );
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

/** The thrown text may quote the file, which holds a private key: it is not shown and not kept as a cause. */
async function open(text: string, at: string | undefined): Promise<Opened> {
  const library = await import('./kube-library.ts');
  const config = new library.KubeConfig();
  try {
    config.loadFromString(text);
  } catch {
    throw badKubeconfig({ why: 'it is not a kubeconfig in YAML' });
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

/** What went wrong on the wire: the innermost cause says it, such as `connect ECONNREFUSED 10.0.0.5:6443`. */
function sentenceOf(thrown: unknown): string {
  let at = thrown;
  while (at instanceof Error && at.cause instanceof Error) at = at.cause;
  if (!(at instanceof Error)) return String(at);
  return at.message === '' && 'code' in at ? String(at.code) : at.message;
}
