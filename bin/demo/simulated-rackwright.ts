import { appendFile } from 'node:fs/promises';
import tls from 'node:tls';
import { parseArgs } from 'node:util';
import { followTime } from '../../simulator/time/follow-time.ts';
import { systemClock } from '../../simulator/time/system-clock.ts';
import { tryLog } from '../adapters/files/try-file.ts';
import { limitHeapGrowth } from '../adapters/host/limit-heap-growth.ts';
import { nodeWorld } from '../node-world.ts';
import { runCli } from '../run-cli.ts';
import type { World } from '../session/world.ts';

/**
 * The real command in a faster world: `simulated-rackwright [--kill-after 7] -- up rack.yaml`. Only the ports differ: the
 * clock is the one that the simulated rack shares (simulator/time/shared-time.ts), and the process is killed, as by a power cut,
 * the moment after so many journal records are on the disk; with `--news-only` those are counted of which the journal held
 * none of that kind and step before. With `--full-after 9` there is no room for another one after so many. `--leap 4:8760 --leap 9:-8760`: this computer's clock, and nobody else's, leaps by so many hours after so many records.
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
// An install is hundreds of handshakes, and the usual hybrid with ML-KEM doubles their cost. Who measures gets the usual one.
if (clock !== systemClock) tls.DEFAULT_ECDH_CURVE = 'X25519';
/** Of all leaps so far. */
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
  // The clock of this computer is not the one of the rack.
  host: { ...nodeWorld.host, isClockSynchronized: async () => true },
  files: {
    ...nodeWorld.files,
    async appendDurably(path, text) {
      const isJournal = path.endsWith('/journal.jsonl');
      if (isJournal && values['news-only'] && known === undefined) {
        const lines = ((await nodeWorld.files.readText(path)) ?? '').split('\n');
        known = new Set(lines.filter((line) => line !== '').map(kindOf));
      }
      // The system's own answer, for this file.
      if (isJournal && records === Number(values['full-after']))
        await tryLog(path, 'written', () => appendFile('/dev/full', text));
      await nodeWorld.files.appendDurably(path, text);
      if (!isJournal || known?.has(kindOf(text)) === true) return;
      records += 1;
      if (records === Number(values['kill-after'])) process.kill(process.pid, 'SIGKILL');
    },
  },
};

limitHeapGrowth();
process.exit(await runCli(positionals, world));
