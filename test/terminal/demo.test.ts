import { resolve } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { terminalText } from '../golden/terminal-text.ts';
import { Workstation } from './workstation.ts';

let workstation: Workstation | undefined;
afterEach(() => workstation?.close());

it('the demo prompts the user, keeps running, and can be explored from a second terminal', async () => {
  workstation = await Workstation.open('demo');
  const one = await workstation.terminal('one');
  await one.runs(`'${process.execPath}' '${resolve('dist/bin/rackwright.js')}' demo --keep`);
  await one.shows(terminalText.confirmName('node-3'));
  await one.types('node-3');
  await one.shows(/\bdata\b[^]*y\/N/);
  await one.types('y');
  await one.shows(/\bdata .*node-1, node-3/);
  const output = await one.shows(/^ +kubectl get nodes /m);
  const enter = /\. \/\S+\/enter/.exec(output)?.[0] ?? '';

  const two = await workstation.terminal('two');
  await two.runs(enter);
  await two.runs('rackwright get machines rack.yaml');
  await two.shows(/cp-1 .*configured[^]*node-3 .*configured/);
  await two.runs('rackwright up rack.yaml');
  await two.shows(terminalText.noChanges);
  await two.runs('grep -c server: "$KUBECONFIG"');
  await two.shows(/(^|# )1$/m);

  // Shows another process's run, or the last one, and exits with that run's exit code.
  await two.runs('rackwright watch; echo "it was $?"');
  await two.sees(/up ended: [^]*\[3 run\]/);
  await two.presses('q');
  await two.shows(/^it was 0$/m);

  // Opens the TUI, browses it, starts a command from it, and quits.
  await two.runs('rackwright');
  await two.sees(/> . cp-1 +ready/);
  await two.presses('Enter');
  await two.presses('/');
  for (const key of ['is running', 'Enter']) await two.presses(key);
  await two.sees(/\d\d:\d\d:\d\d \[talos\] machine is running/);
  await two.presses('4');
  await two.sees(/ok +etcd +3\/3/);
  await two.presses('D');
  expect(await two.sees(terminalText.commandEnded)).toContain('rackwright diff rack.yaml');
  await two.presses('Enter');
  await two.sees(new RegExp(`\\[4 checks\\][^]*${terminalText.quitHint}`));
  await two.presses('q');
  await two.sees(terminalText.shellAfterCommand);
  await two.runs('echo still here');
  await two.shows(/^still here$/m);

  await one.presses('C-c');
  await one.shows(terminalText.demoEnded);
});
