import type { OpenHttp, ReadableFile } from '../../../../core/ports.ts';
import { type Millis, millis, minutes } from '../../../../core/values/millis.ts';
import { httpRequestFailed } from '../../platform-faults.ts';

/** The Image Factory builds an image on the first request and sends nothing until it is done. */
const baseTimeout = minutes(10);
/** Extends the timeout for uploads, assuming at least 1 MB/s. */
const timeoutFor = (sentBytes: number): Millis => millis(baseTimeout + Math.ceil(sentBytes / 1000));

/** Sends a request with `fetch` and streams the response. */
export const openHttp: OpenHttp = async ({ method, url, headers = {}, body, bytes, file }, signal) => {
  const timeoutSignal = AbortSignal.timeout(timeoutFor(file?.sizeBytes ?? 0));
  try {
    const answer = await fetch(url, {
      method,
      headers: { 'accept-encoding': 'identity', ...headers, ...lengthOf(file) },
      ...(body === undefined ? {} : { body }),
      ...(bytes === undefined ? {} : { body: bytes }),
      ...(file === undefined ? {} : { body: ReadableStream.from(file.stream(0, file.sizeBytes)), duplex: 'half' }),
      signal: AbortSignal.any([timeoutSignal, signal]),
    });
    return {
      status: answer.status,
      headers: Object.fromEntries(answer.headers),
      body: chunksOf(answer.body, url),
    };
  } catch (cause) {
    throw httpRequestFailed({ url, why: reasonOf(cause) }, { cause });
  }
};

/** Sets Content-Length. Without it the body would use chunked encoding, which S3 rejects. */
const lengthOf = (file: ReadableFile | undefined): Readonly<Record<string, string>> =>
  file === undefined ? {} : { 'content-length': String(file.sizeBytes) };

async function* chunksOf(body: ReadableStream<Uint8Array> | null, url: string): AsyncIterable<Uint8Array> {
  try {
    if (body !== null) yield* body;
  } catch (cause) {
    throw httpRequestFailed({ url, why: reasonOf(cause) }, { cause });
  }
}

function reasonOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  return thrown.cause instanceof Error ? thrown.cause.message : thrown.message;
}
