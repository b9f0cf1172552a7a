import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { openSink } from '../renderers/sink.ts';
import { FakeTerminal } from '../testing/fake-terminal.ts';
import { openScreen } from './open-screen.tsx';
import { TerminalOutput } from './terminal-output.ts';

it('truncates the current rows when the terminal shrinks, before the next frame', async () => {
  const terminal = new FakeTerminal({ columns: 40 });
  const options = { input: new PassThrough(), hasColour: true, onKey: undefined, isAlone: false };
  const screen = openScreen(new TerminalOutput(terminal, openSink(terminal), {}), options);
  await screen.paint([
    [{ text: '✓ cp-1', tone: 'good' }, { text: ' is ready, and has been for long' }],
    [],
    [{ text: 'end' }],
  ]);
  expect(terminal.text).toBe('✓ cp-1 is ready, and has been for long\n\nend');
  expect(terminal.raw).toContain('\u{1b}[32m✓ cp-1\u{1b}[39m is');

  Object.assign(terminal, { columns: 18, raw: '' }).emit('resize');
  await screen.close();
  expect(terminal.raw).toContain(' is ready...');
  expect(terminal.raw).not.toContain('for long');
});
