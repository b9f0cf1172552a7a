import { afterEach, expect, it } from 'vitest';
import { terminalText } from '../golden/terminal-text.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation | undefined;
afterEach(() => workstation?.close());

/** Faster than a real rack, but slow enough to follow on screen. */
const speed = 4;
const known = '--vip 127.77.0.10';

it('a user discovers a network, installs the machines without rebooting them, and can correct a mistyped name', async () => {
  workstation = await Workstation.open('first');
  await workstation.powerOn(speed);
  const terminal = await workstation.terminal('one');
  await terminal.runs(`rackwright discover --interface lo ${known}`);
  await terminal.shows(/○ 3c:ec:ef:77:01:11 +found\s+127\.77\.1\.11: maint/);
  await terminal.shows(/○ 3c:ec:ef:77:02:23 +found\s+127\.77\.1\.23: maint/);
  await terminal.presses('C-c');
  await terminal.shows(/\b2 .*\b0\)\n.*rackwright plan install rack\.yaml/);

  await terminal.runs('rackwright up rack.yaml');
  await terminal.shows(terminalText.confirmName('node-2'));
  await terminal.types('node-22');
  await terminal.shows(terminalText.mistypedName('node-22', 'node-2'));
  await terminal.types('node-2');
  await terminal.shows(terminalText.progress);
  await terminal.presses('7');
  await terminal.shows(/\[7 boot\]/);
  expect(await terminal.shows(/finished.*\d\)/)).toMatch(/finished.*Flux.*\b0\)/);
});
