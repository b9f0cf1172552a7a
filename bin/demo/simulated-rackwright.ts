import { appendFile } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { millis } from '../../core/values/millis.ts';
import { deferTimeouts } from '../../simulator/time/defer-timeouts.ts';
import { followTime } from '../../simulator/time/follow-time.ts';
import { systemClock } from '../../simulator/time/system-clock.ts';
import { withLogFaults } from '../adapters/files/file-faults.ts';
import { flushOutput } from '../adapters/host/flush-output.ts';
import { limitHeapGrowth } from '../adapters/host/limit-heap-growth.ts';
import { nodeWorld } from '../node-world.ts';
import { runCli } from '../run-cli.ts';
import type { World } from '../session/world.ts';

/**
 * Runs the real CLI on the simulator's shared clock (simulator/time/shared-time.ts), with optional fault injection:
 * `simulated-rackwright [--kill-after 7] -- up rack.yaml`.
 * - `--kill-after N` kills the process, like a power cut, right after N journal records are on disk.
 * - `--news-only` counts only records whose type and step are not in the journal yet.
 * - `--full-after N` makes the disk full after N records.
 * - `--leap 4:8760 --leap 9:-8760` shifts only this host's clock by that many hours after that many records.
 */
const { values, positionals } = parseArgs({
  options: {
    'kill-after': { type: 'string' },
    'full-after': { type: 'string' },
    'news-only': { type: 'boolean', default: false },
    leap: { type: 'string', multiple: true, default: [] },
  },
  allowPositionals: true,
});

let records = 0;
const leaps = values.leap.map((leap) => leap.split(':').map(Number));
const clock = await followTime();
// A request times out only once its span has passed on the shared clock too, which waits for a busy host.
if (clock !== systemClock)
  deferTimeouts((span) => {
    const due = clock.monotonic() + span;
    return async () => (clock.monotonic() < due ? clock.sleep(millis(due - clock.monotonic())) : undefined);
  });
/** The sum of all clock leaps so far. */
const aheadMillis = () =>
  leaps.reduce((sum, [after = 0, hours = 0]) => (records >= after ? sum + hours * 3_600_000 : sum), 0);
let known: Set<string> | undefined;
const kindOf = (line: string) => {
  const { type, step = '' } = (JSON.parse(line) as { record: { type: string; step?: string } }).record;
  return `${type} ${step}`;
};
const world: World = {
  ...nodeWorld,
  openThread: undefined,
  clock: {
    now: () => new Date(clock.now().getTime() + aheadMillis()),
    monotonic: () => clock.monotonic(),
    sleep: (span, signal) => clock.sleep(span, signal),
  },
  // The simulation does not use the host's clock, so its synchronization is irrelevant.
  host: { ...nodeWorld.host, isClockSynchronized: async () => true },
  files: {
    ...nodeWorld.files,
    async appendDurably(path, text) {
      const isJournal = path.endsWith('/journal.jsonl');
      if (isJournal && values['news-only'] && known === undefined) {
        const lines = ((await nodeWorld.files.readText(path)) ?? '').split('\n');
        known = new Set(lines.filter((line) => line !== '').map(kindOf));
      }
      // Writing to /dev/full produces a real ENOSPC, reported for the journal's path.
      if (isJournal && records === Number(values['full-after']))
        await withLogFaults(path, 'written', () => appendFile('/dev/full', text));
      await nodeWorld.files.appendDurably(path, text);
      if (!isJournal || known?.has(kindOf(text)) === true) return;
      known?.add(kindOf(text));
      records += 1;
      if (records === Number(values['kill-after'])) process.kill(process.pid, 'SIGKILL');
    },
  },
};

limitHeapGrowth();
const exitCode = await runCli(positionals, world);
await Promise.all([flushOutput(process.stdout), flushOutput(process.stderr)]);
process.exit(exitCode);
