import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BootEntries } from '../disk/boot-entries.ts';

const csi = '\u001b[';
/** In real time, because keys arrive through external programs that do not use simulated time. */
const countdownMillis = 5000;

/**
 * Draws the systemd-boot menu, as recorded, on the serial console file `path`. Stores the selection in `boot.picked`.
 */
export async function showBootMenu(boot: BootEntries, path: string, signal: AbortSignal): Promise<void> {
  const keys = () => (existsSync(`${path}.keys`) ? readFileSync(`${path}.keys`, 'utf8') : '');
  const entries = [...boot.files].toReversed();
  let at = entries.findIndex(([file]) => file === boot.next);
  const rows = () =>
    entries
      .map(([, version], row) => `${csi}${24 + row};23H${csi}0m${csi}${row === at ? 47 : 40}m   Talos (${version})   `)
      .join('');
  let read = keys().length;
  let end = performance.now() + countdownMillis;
  appendFileSync(path, `${csi}2J${rows()}${csi}28;01H${csi}0m   Boot in 5 s.   `);
  while (!signal.aborted && performance.now() < end) {
    await sleep(10);
    const key = keys()[read];
    if (key === undefined) continue;
    [read, end] = [read + 1, key === '\r' ? 0 : Infinity];
    at = Math.min(entries.length - 1, Math.max(0, at + Number(key === 'j') - Number(key === 'k')));
    boot.picked = entries[at]?.[0];
    appendFileSync(path, rows());
  }
}
