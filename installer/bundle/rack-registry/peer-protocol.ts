import { z } from 'zod';
import { faultFrom } from '../../../core/fault.ts';
import type { HttpRequest, HttpResponse, OpenHttp } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { jsonResponse } from '../serve/answer-registry.ts';
import { parseCatalog, type SignedCatalog } from './catalog.ts';

const fillingSchema = z.object({
  generation: z.int(),
  doneBytes: z.number(),
  totalBytes: z.number(),
  problem: z.string().optional(),
  isFull: z.boolean().optional(),
});

/** The progress of a registry towards a newer catalog. */
export type Filling = z.infer<typeof fillingSchema>;

const statusSchema = z.object({ generation: z.int(), filling: fillingSchema.optional() });

/** `generation` is that of the catalog that it offers, or 0 if it has none. */
export type PeerStatus = z.infer<typeof statusSchema>;

/** Answers the two routes with which registries follow each other. There is no route that writes. */
export function answerPeer(
  { path }: HttpRequest,
  catalog: Pick<SignedCatalog, 'generation' | 'text'> | undefined,
  filling?: Filling,
): HttpResponse | undefined {
  if (path === '/rack/v1/status') return jsonResponse(200, { generation: catalog?.generation ?? 0, filling });
  if (path !== '/rack/v1/catalog') return undefined;
  const body = Buffer.from(catalog?.text ?? '');
  return { status: catalog === undefined ? 404 : 200, headers: { 'Content-Length': String(body.length) }, body };
}

/** The value, or why it could not be read. */
export type Reading<Value> = Value | { readonly why: string };

export const readPeerStatus = (url: string, openHttp: OpenHttp, signal: AbortSignal): Promise<Reading<PeerStatus>> =>
  read(`${url}/rack/v1/status`, { openHttp, signal, maxBytes: 4096 }, (text) => statusSchema.parse(JSON.parse(text)));

export const readPeerCatalog = (
  url: string,
  signer: string,
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<Reading<SignedCatalog>> =>
  read(
    `${url}/rack/v1/catalog`,
    { openHttp, signal, maxBytes: 32 * 1024 * 1024 },
    (text) => parseCatalog(text, signer) ?? { why: 'its catalog is not signed by this cluster' },
  );

async function read<Value>(
  url: string,
  {
    openHttp,
    signal,
    maxBytes,
  }: { readonly openHttp: OpenHttp; readonly signal: AbortSignal; readonly maxBytes: number },
  parse: (text: string) => Value,
): Promise<Reading<Value>> {
  const chunks: Uint8Array[] = [];
  try {
    const deadline = AbortSignal.any([signal, AbortSignal.timeout(scaleTimeout(seconds(10)))]);
    const { status, body } = await openHttp({ method: 'GET', url, isDirect: true }, deadline);
    let size = 0;
    for await (const chunk of body) {
      size += chunk.length;
      if (size > maxBytes) return { why: `${url} returned too much` };
      chunks.push(chunk);
    }
    if (status !== 200) return { why: `${url} returned status ${status}` };
  } catch (thrown) {
    return { why: faultFrom(thrown).message };
  }
  try {
    return parse(Buffer.concat(chunks).toString());
  } catch {
    return { why: `${url} is not a Rackwright registry` };
  }
}
