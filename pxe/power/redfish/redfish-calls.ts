import type { HttpResult } from '../../../core/ports.ts';
import { powerForbidden, powerRefused } from '../power-faults.ts';
import type { SendRedfish } from './redfish-session.ts';

export type RedfishObject = Readonly<Record<string, unknown>>;

type Amend = (errorText: string, body: object) => object | undefined;

/** The three Redfish requests that are needed (DMTF DSP0266). */
export interface RedfishCalls {
  get(path: string, signal: AbortSignal): Promise<RedfishObject>;
  /** After a refusal, `amend` gets the error response and the body, and may return another body to try. */
  post(path: string, body: object, what: string, signal: AbortSignal, amend?: Amend): Promise<void>;
  /** Patches a resource, conditional on the ETag read just before. */
  patch(path: string, body: object, what: string, signal: AbortSignal): Promise<void>;
}

export function redfishCalls(send: SendRedfish, by: string): RedfishCalls {
  // 403 means that the login was accepted, and that a role or a licence forbids the request.
  const failure = (what: string, answer: HttpResult) =>
    (answer.status === 403 ? powerForbidden : powerRefused)({ by, what, why: reasonIn(answer) });
  const write = async (method: 'POST' | 'PATCH', path: string, body: object, more: Headers, signal: AbortSignal) => {
    const headers = { 'content-type': 'application/json', 'odata-version': '4.0', ...more };
    return send({ method, headers, body: JSON.stringify(body) }, path, signal);
  };
  const read = async (path: string, signal: AbortSignal) => {
    const answer = await send({ method: 'GET' }, path, signal);
    const content = answer.status === 200 ? objectIn(answer.text) : undefined;
    if (content === undefined) throw failure(`return ${path}`, answer);
    return { content, etag: answer.headers['etag'] ?? content['@odata.etag'] };
  };
  return {
    get: async (path, signal) => (await read(path, signal)).content,
    async post(path, first, what, signal, amend) {
      for (let body: object | undefined = first; ; ) {
        const answer = await write('POST', path, body, {}, signal);
        if (isSuccess(answer)) return;
        body = amend?.(answer.text, body);
        if (body === undefined) throw failure(what, answer);
      }
    },
    async patch(path, body, what, signal) {
      const { etag } = await read(path, signal);
      const attempts = ifMatchHeaders(etag);
      for (const match of attempts) {
        const answer = await write('PATCH', path, body, match, signal);
        if (isSuccess(answer)) return;
        if ((answer.status !== 412 && answer.status !== 428) || match === attempts.at(-1)) throw failure(what, answer);
      }
    },
  };
}

type Headers = Readonly<Record<string, string>>;

/**
 * The If-Match headers to try. AMI's service, on Lenovo, Gigabyte and ASRock boards, rejects a change without one
 * (stmcginnis/gofish#171). Others accept the ETag only without the W/ prefix that they send it with, or reject every
 * ETag, or send an empty one.
 */
function ifMatchHeaders(etag: unknown): readonly Headers[] {
  const tags = typeof etag === 'string' && etag !== '' ? new Set([etag, etag.replace(/^W\//, '')]) : [];
  return [...[...tags].map((tag) => ({ 'if-match': tag })), {}];
}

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
