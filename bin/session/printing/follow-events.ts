import type { StampedEvent } from '../../../core/event.ts';
import type { Clock, Files } from '../../../core/ports.ts';
import { type Millis, millis } from '../../../core/values/millis.ts';

const pollInterval: Millis = millis(300);
const chunkBytes = 1024 * 1024;

export interface FollowEvents {
  readonly path: string;
  readonly files: Pick<Files, 'open'>;
  readonly clock: Pick<Clock, 'sleep'>;
  /** Whether a process is running that may write more events. */
  readonly isAlive: () => Promise<boolean>;
  readonly signal: AbortSignal;
}

/**
 * Yields the events of the last run in a log from its start, then follows the log. Ends when the run finishes, the
 * writer is gone or the signal aborts.
 */
export async function* followEvents({
  path,
  files,
  clock,
  isAlive,
  signal,
}: FollowEvents): AsyncGenerator<StampedEvent> {
  let offset = 0;
  let rest = new Uint8Array();
  let backlog: StampedEvent[] = [];
  let isCaughtUp = false;
  /**
   * The run being followed and the time of its last yielded event, used to skip duplicates after the log is rewritten.
   */
  let run = '';
  let last = '';
  let yieldedUntil = '';
  while (!signal.aborted) {
    // Check before reading: a writer that has exited by now has already written everything.
    const wasAlive = await isAlive();
    const added = await readFrom(path, offset, files);
    if (added === undefined) {
      offset = 0;
      yieldedUntil = last;
      rest = new Uint8Array();
      continue;
    }
    offset += added.length;
    const bytes = Buffer.concat([rest, added]);
    const end = bytes.lastIndexOf(10) + 1;
    rest = bytes.subarray(end);
    for (const event of parseEvents(new TextDecoder().decode(bytes.subarray(0, end)))) {
      if (event.type === 'run.started' && `${event.at} ${event.command}` !== run) {
        run = `${event.at} ${event.command}`;
        yieldedUntil = '';
      }
      if (event.at <= yieldedUntil) continue;
      last = event.at;
      if (isCaughtUp) yield event;
      else if (event.type === 'run.started') backlog = [event];
      else backlog.push(event);
      if (isCaughtUp && event.type === 'run.finished') return;
    }
    if (added.length === chunkBytes) continue;
    if (!isCaughtUp) {
      isCaughtUp = true;
      yield* backlog;
      if (backlog.at(-1)?.type === 'run.finished') return;
    }
    if (!wasAlive) return;
    await clock.sleep(pollInterval, signal);
  }
}

/** Reads up to one chunk from the offset. Returns `undefined` if the file is shorter than the offset. */
async function readFrom(path: string, offset: number, files: Pick<Files, 'open'>): Promise<Uint8Array | undefined> {
  const file = await files.open(path);
  if (file === undefined) return offset === 0 ? new Uint8Array() : undefined;
  try {
    if (file.sizeBytes < offset) return undefined;
    return await file.read(offset, Math.min(chunkBytes, file.sizeBytes - offset));
  } finally {
    await file.close();
  }
}

/** Parses the events of all runs in a log. */
export function parseEvents(text: string): StampedEvent[] {
  return text.split('\n').flatMap((line) => {
    if (line === '') return [];
    try {
      return [JSON.parse(line) as StampedEvent];
    } catch {
      // Skip a partial line left by a crash.
      return [];
    }
  });
}
