import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { terminalText } from '../golden/terminal-text.ts';
import type { Terminal } from './terminal.ts';
import { Workstation } from './workstation.ts';

/** Presses a key, which shows its command line, and then Enter, which runs it. */
async function begins(terminal: Terminal, key: string, line: string): Promise<void> {
  await terminal.presses(key);
  await terminal.sees(terminalText.confirmCommand(line));
  await terminal.presses('Enter');
}

async function endsWith(terminal: Terminal, code: number): Promise<void> {
  const screen = await terminal.sees(terminalText.commandEnded);
  expect(terminalText.commandEnded.exec(screen)?.[1]).toBe(String(code));
  await terminal.presses('Enter');
  await terminal.sees(new RegExp(terminalText.quitHint));
}

it.concurrent.for([
  { columns: 80, rows: 24, hasColour: false },
  { columns: 200, rows: 50, hasColour: true },
])(
  'at $columns × $rows, colour $hasColour: the TUI leads from an empty folder to a cluster, and a second operator pauses its upgrade',
  async ({ columns, rows, hasColour }, { onTestFinished }) => {
    const workstation = await Workstation.open(`screen-${columns}`);
    onTestFinished(() => workstation.close());
    await workstation.powerOn(4, 2);
    const sitDown = async (name: string) => {
      const terminal = await workstation.terminal(name, hasColour ? [] : ['NO_COLOR=1']);
      await terminal.resize(columns, rows);
      await terminal.runs('rackwright');
      return terminal;
    };

    const one = await sitDown('one');
    await one.sees(/> lo: /);
    await begins(one, 'Enter', 'wizard --interface lo');
    await one.sees(/○ 3c:ec:ef:77:01:11 +found/);
    await one.sees(/○ 3c:ec:ef:77:02:23 +found/);
    await one.presses('C-c');
    await one.answers(terminalText.wizard.exclude);
    await one.answers(terminalText.wizard.controlPlanes);
    await one.sees(terminalText.wizard.disk);
    await one.presses('C-c');
    await endsWith(one, 130);

    await begins(one, 'Enter', 'wizard --interface lo');
    await one.sees(/\.draft/);
    await one.answers(terminalText.wizard.disk, '2');
    for (const proposed of terminalText.wizard.withDefaults) await one.answers(proposed);
    await one.answers(terminalText.wizard.vip, '127.77.0.10');
    await one.answers(terminalText.wizard.addresses, '127.77.0.11');
    await endsWith(one, 0);

    await one.sees(/cp-1[^]*node-1/);
    await begins(one, 'i', 'up rack.yaml');
    await one.answers(terminalText.confirmName('node-1'), 'node-1');
    await endsWith(one, 0);
    await one.sees(/node-1 +ready/);
    expect(await one.hasColour()).toBe(hasColour);

    const file = join(workstation.directory, 'rack.yaml');
    await writeFile(file, (await readFile(file, 'utf8')).replace('v1.13.9', 'v1.13.10'));
    await one.presses('Down');
    await one.sees(/> . node-1/);
    await begins(one, 'u', 'upgrade rack.yaml --machine node-1');
    await one.sees(terminalText.confirmSteps);
    const two = await sitDown('two');
    await two.sees(new RegExp(terminalText.quitHint));
    await begins(two, 'z', 'pause rack.yaml');
    await endsWith(two, 0);
    await one.answers(terminalText.confirmSteps, 'y');
    await two.presses('3');
    for (const terminal of [one, two]) await terminal.sees(/\[3 run\][^]*paused/);
    await two.resize(120, 30);
    await two.sees(new RegExp(`^(.*\\n){28,29}.*${terminalText.quitHint}`));
    await begins(two, 'Z', 'resume rack.yaml');
    await endsWith(two, 0);
    await two.presses('q');
    await two.sees(/: rackwright upgrade/);
    await one.sees(/node-1 .*Talos v1\.13\.10/);
    await endsWith(one, 0);
  },
);
