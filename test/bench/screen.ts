import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ScreenCost } from './screen-probe.ts';
import { ScreenRack } from './screen-rack.ts';
import { measureInstalls } from './screen-ratio.ts';

/**
 * `npm run bench:screen`: measures the TUI while it shows 1,000 machines with 50 events per second, for a minute or the
 * given seconds (`npm run bench:screen -- 10`). The TUI runs in its own process, and each key opens another page. Time
 * spent waiting for a CPU is reported but not counted. Without an argument, full installs with and without the TUI
 * follow.
 */
const machines = 1000;
const eventsASecond = 50;
const seconds = Number(process.argv[2] ?? 60);
const warmUpSeconds = 12;
const goal = { cpuPercent: 15, keyMillis: 50, clears: 0, growthMegabytes: 1, ratio: 1.02 };

/** Each key, and text that only its page renders. */
const pages = [
  ['1', '[1 racks]'],
  ['2', '[2 machines]'],
  ['3', '[3 run]'],
] as const;
const wholeScreen = /\u001b\[[23]?J|\u001bc/g;

/** Counts key presses so that the current page's key is never pressed, which would draw nothing. */
let press = 0;

const folder = await mkdtemp(join(tmpdir(), 'rackwright-screen-'));
let screen: ChildProcess | undefined;
try {
  const rack = await ScreenRack.write(folder, machines);
  screen = fork(new URL('../../bin/rackwright.js', import.meta.url), {
    execArgv: [...process.execArgv, '--import', new URL('screen-probe.js', import.meta.url).href],
    cwd: folder,
    env: { HOME: folder, TERM: 'xterm-256color', LANG: 'C.UTF-8' },
    stdio: ['pipe', 'pipe', 'inherit', 'ipc'],
  });
  await measure(screen, rack);
} finally {
  screen?.kill('SIGKILL');
  await rm(folder, { recursive: true, force: true });
}
if (process.argv[2] === undefined) {
  const { screen: drawn, lines } = await measureInstalls(100);
  reportGoal(
    'install of 100',
    `${(drawn / lines).toFixed(3)} of ${lines.toFixed(0)} s without it`,
    `at most ${goal.ratio}`,
    drawn / lines <= goal.ratio,
  );
}

async function measure(child: ChildProcess, rack: ScreenRack): Promise<void> {
  const over = new AbortController();
  const living = live(rack, over.signal);
  await pressKeys(child, warmUpSeconds);
  const heapBefore = await heapOf(child);
  const before = await costOf(child);
  const startedAt = performance.now();
  const { waits, clears } = await pressKeys(child, seconds);
  const after = await costOf(child);
  const took = (performance.now() - startedAt) / 1000;
  const heap = await heapOf(child);
  over.abort();
  await living;

  const at = (share: number, of: (wait: Wait) => number) =>
    waits.map(of).toSorted((one, other) => one - other)[Math.ceil(waits.length * share) - 1] ?? Number.NaN;
  const own = ({ whole, queued }: Wait) => whole - queued;
  const slow = at(0.99, own);
  const cpu = (100 * (after.cpuSeconds - before.cpuSeconds)) / took;
  const growth = (heap - heapBefore) / 1e6;
  console.log(`${machines} machines, ${eventsASecond} events a second, ${took.toFixed(0)} s, ${waits.length} keys`);
  reportGoal('CPU time', `${cpu.toFixed(1)} % of a core`, `at most ${goal.cpuPercent} %`, cpu <= goal.cpuPercent);
  const spans = `${at(0.5, own).toFixed(0)} ms; 99th percentile ${slow.toFixed(0)} ms`;
  reportGoal('key to frame', spans, `under ${goal.keyMillis} ms`, slow < goal.keyMillis);
  const whole = ({ whole: wait }: Wait) => wait;
  console.log(`  including CPU wait: ${at(0.5, whole).toFixed(0)} ms; ${at(0.99, whole).toFixed(0)} ms`);
  reportGoal('whole-screen clears', String(clears), 'none', clears <= goal.clears);
  const grown = `${growth.toFixed(1)} MB, to ${(heap / 1e6).toFixed(0)} MB`;
  reportGoal('heap growth', grown, `under ${goal.growthMegabytes} MB`, growth < goal.growthMegabytes);
}

function reportGoal(what: string, figure: string, wanted: string, isMet: boolean): void {
  console.log(`${what.padEnd(20)} ${figure.padEnd(38)} goal ${wanted}: ${isMet ? 'met' : 'missed'}`);
  if (!isMet) process.exitCode = 1;
}

async function costOf(child: ChildProcess): Promise<ScreenCost> {
  child.send('cost');
  const [cost] = (await once(child, 'message')) as [ScreenCost];
  return cost;
}

/** The minimum of several samples, so that data being read during one does not count as growth. */
async function heapOf(child: ChildProcess): Promise<number> {
  const samples: number[] = [];
  for (let poll = 0; poll < 4; poll += 1) {
    samples.push((await costOf(child)).heapBytes);
    await sleep(400);
  }
  return Math.min(...samples);
}

/** Appends events at a constant rate, catching up when this process was delayed. */
async function live(rack: ScreenRack, signal: AbortSignal): Promise<void> {
  const startedAt = performance.now();
  let told = 0;
  while (!signal.aborted) {
    const due = Math.floor(((performance.now() - startedAt) * eventsASecond) / 1000);
    await rack.goOn(due - told);
    told = due;
    await sleep(1000 / eventsASecond);
  }
}

/** Milliseconds from a key press to its page, and the part of that spent waiting for a CPU. */
interface Wait {
  readonly whole: number;
  readonly queued: number;
}

/** Milliseconds that a process's main thread was runnable but not running (second field of /proc/PID/schedstat). */
function queuedOf({ pid }: ChildProcess): number {
  return Number(readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ')[1]) / 1e6;
}

/** Presses keys at irregular times relative to frames, waiting for each page to appear. */
async function pressKeys(child: ChildProcess, span: number): Promise<{ waits: readonly Wait[]; clears: number }> {
  const waits: Wait[] = [];
  let clears = 0;
  let printed = '';
  let see: () => void = () => undefined;
  const hear = (chunk: Buffer) => {
    const text = chunk.toString('latin1');
    clears += text.match(wholeScreen)?.length ?? 0;
    printed += text;
    see();
  };
  child.stdout?.on('data', hear);
  const gone = once(child, 'exit').then(() => {
    throw new Error('the TUI exited');
  });
  gone.catch(() => undefined);
  const startedAt = performance.now();
  for (; performance.now() - startedAt < span * 1000; press += 1) {
    const [key, shown] = pages[press % pages.length] ?? pages[0];
    const { promise, resolve } = Promise.withResolvers<undefined>();
    printed = '';
    see = () => {
      if (printed.includes(shown)) resolve(undefined);
    };
    const [pressed, queued] = [performance.now(), queuedOf(child)];
    child.stdin?.write(key);
    await Promise.race([promise, gone]);
    waits.push({ whole: performance.now() - pressed, queued: queuedOf(child) - queued });
    await sleep(200 + ((press * 37) % 400));
  }
  child.stdout?.off('data', hear);
  return { waits, clears };
}
