import type { Event, StampedEvent } from '../../core/event.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { type Millis, millis } from '../../core/values/millis.ts';

/** Returns the path of a rack's event log: one line of JSON per event, for all runs. */
export const eventLogPath = (stateDirectory: string): string => `${stateDirectory}/events.jsonl`;

export interface EventLog {
  /** Queues the event and returns immediately. */
  note(event: StampedEvent): void;
  /** Resolves when all queued events are on disk. */
  close(): Promise<void>;
}

/**
 * Size at which the log is compacted. That drops earlier runs and older network events, which unknown machines can
 * generate without limit. Anything that must persist is in the journal.
 */
const defaultMaxBytes = 16 * 1024 * 1024;

/** With a clock, the pause after a write. Each write is flushed to disk, and a large rack emits hundreds of events a second. */
const writeInterval: Millis = millis(200);

/**
 * Records a run's events, so that they outlive the TUI and can be watched from another terminal. A write error silently
 * disables the log: it is only for display, and required state is in the journal.
 */
export async function recordEvents(
  stateDirectory: string,
  files: Pick<Files, 'open' | 'appendDurably' | 'writeAtomically'>,
  { clock, maxBytes = defaultMaxBytes }: { readonly clock?: Pick<Clock, 'sleep'>; readonly maxBytes?: number } = {},
): Promise<EventLog> {
  const path = eventLogPath(stateDirectory);
  let waiting: string[] = [];
  let writing: Promise<void> | undefined;
  let isDisabled = false;
  const closing = new AbortController();
  let sizeBytes = 0;
  /** What survives compaction: this run's latest event per type and subject, plus the most recent network events. */
  const outline = new Map<string, string>();
  const network: string[] = [];
  let networkBytes = 0;

  const record = (event: StampedEvent, line: string) => {
    const key = keyOf(event);
    if (key !== undefined) {
      outline.delete(key);
      outline.set(key, line);
      return;
    }
    network.push(line);
    networkBytes += line.length;
    while (networkBytes > maxBytes / 4) networkBytes -= network.shift()?.length ?? networkBytes;
  };

  const write = async () => {
    while (waiting.length > 0 && !isDisabled) {
      const lines = waiting.splice(0).join('');
      const isFull = sizeBytes + lines.length > maxBytes;
      // The queued events are already in the outline.
      const text = isFull ? [...outline.values(), ...network].join('') : lines;
      sizeBytes = isFull ? text.length : sizeBytes + text.length;
      await (isFull ? files.writeAtomically(path, text, 0o600) : files.appendDurably(path, text)).catch(() => {
        isDisabled = true;
      });
      await clock?.sleep(writeInterval, closing.signal);
    }
    writing = undefined;
  };

  const file = await files.open(path).catch(() => undefined);
  await file?.close();
  sizeBytes = file?.sizeBytes ?? 0;
  // Terminate any partial line left by a crash, so that it does not corrupt this run's first event.
  if (sizeBytes > 0) waiting.push('\n');
  return {
    note(event) {
      if (isDisabled) return;
      const line = `${JSON.stringify(event)}\n`;
      record(event, line);
      waiting.push(line);
      writing ??= write();
    },
    async close() {
      closing.abort();
      await writing;
      waiting = [];
    },
  };
}

const networkEvents: ReadonlySet<Event['type']> = new Set([
  'packet.dropped',
  'file.probed',
  'file.started',
  'file.served',
]);

/** Returns the key under which a later event supersedes an earlier one, or `undefined` for a network event. */
function keyOf(event: StampedEvent): string | undefined {
  if ('mac' in event || networkEvents.has(event.type)) return undefined;
  const { type, step, check, machine, path } = event as StampedEvent & Partial<Record<string, string>>;
  return [type, step, check, machine, path].join(' ');
}
