import type { FetchPinned, HttpResult, PinnedCall } from '../../../core/ports.ts';
import type { PowerLogin } from '../machine-power.ts';
import { loginRefused, powerRefused } from '../power-faults.ts';

export type RedfishObject = Readonly<Record<string, unknown>>;

export interface RedfishTarget {
  readonly address: string;
  readonly port: number;
  /** See `PinnedCall`. */
  readonly certificate: string | undefined;
  readonly login: PowerLogin;
  /** Names the BMC in messages. */
  readonly by: string;
}

/**
 * The three Redfish requests that are needed (DMTF DSP0266). They use basic authentication, which every service
 * supports.
 */
export interface RedfishCalls {
  get(path: string, signal: AbortSignal): Promise<RedfishObject>;
  post(path: string, body: object, what: string, signal: AbortSignal): Promise<void>;
  /** Patches a resource, conditional on the ETag read just before. */
  patch(path: string, body: object, what: string, signal: AbortSignal): Promise<void>;
}

export function redfishCalls(target: RedfishTarget, askPinned: FetchPinned): RedfishCalls {
  const { address, port, certificate, login, by } = target;
  const authorization = `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
  const send = async (call: Pick<PinnedCall, 'method' | 'headers' | 'body'>, path: string, signal: AbortSignal) => {
    const url = `https://${address}:${port}${path}`;
    const headers = { authorization, accept: 'application/json', ...call.headers };
    const answer = await askPinned({ ...call, url, headers, certificate }, signal);
    if (answer.status === 401 || answer.status === 403) throw loginRefused({ by });
    return answer;
  };
  const write = async (method: 'POST' | 'PATCH', path: string, body: object, more: Headers, signal: AbortSignal) => {
    const headers = { 'content-type': 'application/json', 'odata-version': '4.0', ...more };
    return send({ method, headers, body: JSON.stringify(body) }, path, signal);
  };
  const read = async (path: string, signal: AbortSignal) => {
    const answer = await send({ method: 'GET' }, path, signal);
    const content = answer.status === 200 ? objectIn(answer.text) : undefined;
    if (content === undefined) throw powerRefused({ by, what: `return ${path}`, why: reasonIn(answer) });
    return { content, etag: answer.headers['etag'] ?? content['@odata.etag'] };
  };
  return {
    get: async (path, signal) => (await read(path, signal)).content,
    async post(path, body, what, signal) {
      const answer = await write('POST', path, body, {}, signal);
      if (!isSuccess(answer)) throw powerRefused({ by, what, why: reasonIn(answer) });
    },
    async patch(path, body, what, signal) {
      const { etag } = await read(path, signal);
      let answer: HttpResult | undefined;
      for (const match of ifMatchHeaders(etag)) {
        answer = await write('PATCH', path, body, match, signal);
        if (isSuccess(answer)) return;
        if (answer.status !== 412 && answer.status !== 428) break;
      }
      throw powerRefused({ by, what, why: answer === undefined ? 'no response' : reasonIn(answer) });
    },
  };
}

type Headers = Readonly<Record<string, string>>;

/**
 * The If-Match headers to try. AMI's service, on Lenovo, Gigabyte and ASRock boards, rejects a change without one
 * (stmcginnis/gofish#171). Others accept the ETag only without the W/ prefix that they send it with.
 */
const ifMatchHeaders = (etag: unknown): readonly Headers[] =>
  typeof etag !== 'string' ? [{}] : [...new Set([etag, etag.replace(/^W\//, '')])].map((tag) => ({ 'if-match': tag }));

const isSuccess = ({ status }: HttpResult) => status >= 200 && status < 300;

function objectIn(text: string): RedfishObject | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null ? (value as RedfishObject) : undefined;
  } catch {
    return undefined;
  }
}

/** Describes an error response, with the BMC's message if there is one. */
function reasonIn({ status, text }: HttpResult): string {
  const { error } = (objectIn(text) ?? {}) as { error?: { message?: unknown; '@Message.ExtendedInfo'?: unknown } };
  const [first] = [error?.['@Message.ExtendedInfo']].flat() as readonly ({ Message?: unknown } | undefined)[];
  const detail = first?.Message ?? error?.message;
  return `HTTP ${status}${typeof detail === 'string' ? `, ${detail.slice(0, 300)}` : ''}`;
}
