import { once } from 'node:events';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { BroadcastChannel, isMainThread } from 'node:worker_threads';

/**
 * The cost of the TUI so far. This module is preloaded into `rackwright` and its reader thread, makes stdin and stdout
 * look like a terminal, and reports the cost whenever the parent process requests it.
 */
export interface ScreenCost {
  /** CPU seconds since the process started. */
  readonly cpuSeconds: number;
  /** Heap of both threads after garbage collection. Excludes compiled code, which grows as functions become hot. */
  readonly heapBytes: number;
}

function heapBytes(): number {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  const spaces = getHeapSpaceStatistics().filter(({ space_name: name }) => !/code|trusted/.test(name));
  return spaces.reduce((sum, { space_used_size: size }) => sum + size, 0);
}

const other = new BroadcastChannel('heap');

async function reportCost(): Promise<void> {
  const { user, system } = process.cpuUsage();
  other.postMessage('how much');
  const [{ data: ofThread }] = (await once(other, 'message')) as [{ data: number }];
  const cost: ScreenCost = { cpuSeconds: (user + system) / 1e6, heapBytes: heapBytes() + ofThread };
  process.send?.(cost);
}

if (isMainThread) {
  process.on('message', () => void reportCost());
  Object.assign(process.stdout, { isTTY: true, columns: 120, rows: 40 });
  Object.assign(process.stdin, { isTTY: true, setRawMode: () => process.stdin });
} else other.addEventListener('message', () => other.postMessage(heapBytes()));
