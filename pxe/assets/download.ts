import { faultFrom } from '../../core/fault.ts';
import type { Clock, Files, HttpDownload, LargeFiles, OpenHttp } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import { assetRefused, assetUnreachable } from './asset-faults.ts';

export interface DownloadPorts {
  readonly openHttp: OpenHttp;
  readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'>;
  readonly largeFiles: LargeFiles;
  readonly clock: Pick<Clock, 'sleep'>;
  readonly signal: AbortSignal;
}

const tries = 5;
const initialBackoff = 1000;
const maxRetryAfter = 60_000;

/**
 * Downloads a file to `path`, which is complete when this resolves. Resumes a partial download from an earlier attempt
 * or run if the server confirms that the file is unchanged (If-Range, RFC 9110 section 13.1.5). Faults:
 * `pxe/asset-unreachable`, `pxe/asset-refused`.
 */
export async function download(url: string, path: string, ports: DownloadPorts): Promise<void> {
  let why = '';
  for (let attempt = 0; attempt < tries; attempt += 1) {
    if (attempt > 0) await ports.clock.sleep(millis(initialBackoff * 2 ** (attempt - 1)), ports.signal);
    if (ports.signal.aborted) break;
    try {
      const problem = await downloadRemainder(url, path, ports);
      if (problem === undefined) {
        await ports.largeFiles.remove(tagPathOf(path));
        return;
      }
      why = problem;
    } catch (thrown) {
      const fault = faultFrom(thrown);
      if (fault.kind !== 'environment') throw fault;
      why = fault.message;
    }
  }
  throw assetUnreachable({ url, why: ports.signal.aborted ? 'the download was cancelled' : why, tries });
}

/** The file that stores a partial download's ETag or Last-Modified value. */
const tagPathOf = (path: string) => `${path}.tag`;

/** Makes one attempt. Returns `undefined` if the file is complete, otherwise the reason. */
async function downloadRemainder(url: string, path: string, ports: DownloadPorts): Promise<string | undefined> {
  const { files, largeFiles, openHttp, signal } = ports;
  const tag = await files.readText(tagPathOf(path));
  const partialBytes = tag === undefined ? 0 : await sizeOf(files, path);
  const headers: Record<string, string> =
    tag === undefined || partialBytes === 0 ? {} : { range: `bytes=${partialBytes}-`, 'if-range': tag };
  const answer = await openHttp({ method: 'GET', url, headers, isSingleAttempt: true }, signal);
  if (answer.status === 416) {
    await largeFiles.remove(path);
    return 'the partial download is longer than the file';
  }
  if (answer.status >= 500 || answer.status === 429) {
    const retryAfter = Number(answer.headers['retry-after']);
    if (retryAfter > 0) await ports.clock.sleep(millis(Math.min(retryAfter * 1000, maxRetryAfter)), signal);
    return `the server returned HTTP ${answer.status}`;
  }
  const range = /^bytes (\d+)-\d+\/(\d+)$/.exec(answer.headers['content-range'] ?? '');
  const isResumed = answer.status === 206 && partialBytes > 0 && Number(range?.[1]) === partialBytes;
  if (answer.status !== 200 && !isResumed) {
    throw assetRefused({ url, status: answer.status, text: await readErrorText(answer) });
  }
  if (!isResumed) await largeFiles.remove(path);
  // A weak ETag (W/…) does not guarantee identical bytes.
  const { etag, 'last-modified': lastModified } = answer.headers;
  const newTag = etag === undefined || etag.startsWith('W/') ? lastModified : etag;
  if (newTag === undefined) await largeFiles.remove(tagPathOf(path));
  else await files.writeAtomically(tagPathOf(path), newTag, 0o644);

  const length = isResumed ? range?.[2] : answer.headers['content-length'];
  const written = await append(path, answer, largeFiles);
  if (length === undefined || written === Number(length)) return undefined;
  if (written > Number(length)) await largeFiles.remove(path);
  return `received ${written} of ${length} bytes`;
}

/** Appends the response body until it ends or is interrupted. Returns the new file size. */
async function append(path: string, { body }: HttpDownload, largeFiles: LargeFiles): Promise<number> {
  const file = await largeFiles.append(path);
  let { sizeBytes } = file;
  try {
    for await (const chunk of body) {
      await file.write(chunk);
      sizeBytes += chunk.length;
    }
  } finally {
    await file.close();
  }
  return sizeBytes;
}

async function sizeOf(files: Pick<Files, 'open'>, path: string): Promise<number> {
  const file = await files.open(path);
  await file?.close();
  return file?.sizeBytes ?? 0;
}

/** Reads the start of a response body. The factory reports errors as plain text. */
export async function readErrorText({ body }: HttpDownload): Promise<string> {
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true });
    if (text.length > 300) break;
  }
  return text.slice(0, 300).trim();
}
