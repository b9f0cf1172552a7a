import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock, Files, HttpRequest, HttpResponse, ReadableFile } from '../../core/ports.ts';
import { parseRange } from '../http/parse-range.ts';

export interface HttpHandlerOptions {
  readonly files: Pick<Files, 'open'>;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly emit: Emit;
  /** Returns the path to serve for this name, or `undefined` if it may not be served now. */
  readonly pathOf: (name: string) => string | undefined;
}

/**
 * Serves HEAD and GET for boot files, whole or as one range, as UEFI HTTP boot requests them (UEFI 2.10 section 24.7).
 * EDK2 does not follow redirects, is four times slower without Content-Length, trusts the content type over the file
 * name, and resumes downloads with Range and If-Match.
 */
export async function handleHttp(request: HttpRequest, options: HttpHandlerOptions): Promise<HttpResponse> {
  const name = request.path.slice(1);
  const path = options.pathOf(name);
  if (path === undefined || !request.path.startsWith('/')) return withoutBody(404);
  if (request.method !== 'GET' && request.method !== 'HEAD') return withoutBody(405, { Allow: 'GET, HEAD' });
  let file: ReadableFile | undefined;
  try {
    file = await options.files.open(path);
  } catch (thrown) {
    const reason = `cannot send ${request.path}: ${faultFrom(thrown).message}`;
    options.emit({ type: 'packet.dropped', from: request.remoteAddress, reason });
    return withoutBody(500);
  }
  if (file === undefined) return withoutBody(404);
  const { head, start, end } = prepareResponse(request, file, contentTypeOf(name));
  const about = { address: request.remoteAddress, file: name, protocol: 'http', bytes: file.sizeBytes } as const;
  if (head.status >= 300 || request.method === 'HEAD') {
    await file.close();
    if (head.status < 300) options.emit({ type: 'file.probed', ...about });
    return head;
  }
  options.emit({ type: 'file.started', ...about });
  const startedAt = options.clock.monotonic();
  return {
    ...head,
    body: file.stream(start, end),
    onFinished: (sentBytes) => {
      void file.close();
      options.emit({
        type: 'file.served',
        ...about,
        bytes: sentBytes,
        complete: sentBytes === end - start,
        durationMillis: Math.round(options.clock.monotonic() - startedAt),
      });
    },
  };
}

/** Evaluates conditional and range headers (RFC 9110 sections 13 and 14) into a status, headers and byte range. */
function prepareResponse(
  { headers: requested }: HttpRequest,
  { sizeBytes, revision }: ReadableFile,
  contentType: string,
): { readonly head: HttpResponse; readonly start: number; readonly end: number } {
  const tag = revision === undefined ? undefined : `"${revision}"`;
  const matchesEtag = (name: string) => {
    const tags = textOf(requested[name]);
    return tags === undefined || tags === '*' || tags.split(',').some((one) => one.trim() === tag);
  };
  const common = {
    'Content-Type': contentType,
    'Accept-Ranges': 'bytes',
    ...(tag === undefined ? {} : { ETag: tag }),
  };
  if (!matchesEtag('if-match')) return { head: withoutBody(412), start: 0, end: 0 };
  const range = matchesEtag('if-range') ? parseRange(textOf(requested['range']), sizeBytes) : undefined;
  if (range === 'unsatisfiable') {
    return { head: withoutBody(416, { 'Content-Range': `bytes */${sizeBytes}` }), start: 0, end: 0 };
  }
  const { start, end } = range ?? { start: 0, end: sizeBytes };
  const headers = {
    ...common,
    'Content-Length': String(end - start),
    ...(range === undefined ? {} : { 'Content-Range': `bytes ${start}-${end - 1}/${sizeBytes}` }),
  };
  return { head: { status: range === undefined ? 200 : 206, headers }, start, end };
}

/** OVMF runs files that end in `.efi` or have type `application/efi`. iPXE recognizes scripts by their content. */
function contentTypeOf(name: string): string {
  if (name.endsWith('.ipxe')) return 'text/plain; charset=utf-8';
  return name.endsWith('.efi') ? 'application/efi' : 'application/octet-stream';
}

const textOf = (header: string | string[] | undefined) => (Array.isArray(header) ? header[0] : header);

const withoutBody = (status: number, headers: Readonly<Record<string, string>> = {}): HttpResponse => ({
  status,
  headers: { ...headers, 'Content-Length': '0' },
});
