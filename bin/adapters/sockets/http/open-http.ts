import type { OpenHttp, ReadableFile } from '../../../../core/ports.ts';
import { type Millis, millis, minutes } from '../../../../core/values/millis.ts';
import { httpUnanswered } from '../../platform-faults.ts';

/** The Image Factory builds an image when it is first asked for, and says nothing meanwhile. */
const patience = minutes(10);
/** A line that takes less than a megabyte a second is given up. */
const patienceFor = (sentBytes: number): Millis => millis(patience + Math.ceil(sentBytes / 1000));

/** Asks with the platform's own HTTP client and gives the answer as it comes. */
export const openHttp: OpenHttp = async ({ method, url, headers = {}, body, bytes, file }, signal) => {
  const late = AbortSignal.timeout(patienceFor(file?.sizeBytes ?? 0));
  try {
    const answer = await fetch(url, {
      method,
      headers: { 'accept-encoding': 'identity', ...headers, ...lengthOf(file) },
      ...(body === undefined ? {} : { body }),
      ...(bytes === undefined ? {} : { body: bytes }),
      ...(file === undefined ? {} : { body: ReadableStream.from(file.stream(0, file.sizeBytes)), duplex: 'half' }),
      signal: AbortSignal.any([late, signal]),
    });
    return {
      status: answer.status,
      headers: Object.fromEntries(answer.headers),
      body: chunksOf(answer.body, url),
    };
  } catch (cause) {
    throw httpUnanswered({ url, why: reasonOf(cause) }, { cause });
  }
};

/** Without it the body would come in chunks of no known end, which S3 refuses. */
const lengthOf = (file: ReadableFile | undefined): Readonly<Record<string, string>> =>
  file === undefined ? {} : { 'content-length': String(file.sizeBytes) };

async function* chunksOf(body: ReadableStream<Uint8Array> | null, url: string): AsyncIterable<Uint8Array> {
  try {
    if (body !== null) yield* body;
  } catch (cause) {
    throw httpUnanswered({ url, why: reasonOf(cause) }, { cause });
  }
}

function reasonOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  return thrown.cause instanceof Error ? thrown.cause.message : thrown.message;
}
