import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ExitCode } from '../../core/fault.ts';
import { quoteArgument } from '../session/printing/quote-argument.ts';
import { reportFaults } from '../session/printing/report-faults.ts';
import type { World } from '../session/world.ts';
import { demoScenarios } from './demo-scenarios.ts';
import { type DemoSession, openDemoSession, ownProgram } from './demo-session.ts';

export type DemoName = keyof typeof demoScenarios;

export interface DemoFlags {
  readonly keep: boolean;
  readonly json: boolean;
}

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Powers on a simulated rack in this process, and runs the commands of a scenario against it. */
export const runDemo = (name: DemoName, { keep, json }: DemoFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const scenario = demoScenarios[name];
    // Commands in a second terminal use the system clock, so a kept install does too.
    const session = await openDemoSession(keep && name === 'install' ? {} : scenario);
    const isInteractive = world.input.isTTY === true && world.out.isTTY === true && !json;
    const print = (text: string) => void world.out.write(`${text}\n`);
    // Ctrl-C also reaches the command, which finishes its in-flight steps. The rack must stay up until it has exited.
    for (const signal of signals) process.on(signal, () => undefined);
    try {
      const narrate = json ? () => undefined : print;
      const exitCode = await scenario.play(session, {
        narrate,
        flags: (...approval) => [...(isInteractive ? [] : approval), ...(json ? ['-o', 'json'] : [])],
      });
      if (keep && exitCode !== 130) await keepRunning(session, print);
      else narrate(shutDownNote);
      return exitCode;
    } finally {
      await session.close();
    }
  });

const shutDownNote = `
On a real rack you would continue as shown above. The simulated rack has been shut down and is no longer reachable.
To keep it running and explore it, run the demo with --keep.`;

/** Keeps the rack running until interrupted, and prints how to use it from a second terminal. */
async function keepRunning({ folder, env }: DemoSession, print: (text: string) => void): Promise<void> {
  const left = Promise.race(signals.map((signal) => once(process, signal)));
  const access = { KUBECONFIG: join(folder, 'demo.kubeconfig'), TALOSCONFIG: join(folder, 'demo.talosconfig') };
  const script = [
    `cd ${quoteArgument(folder)}`,
    'unset SOPS_AGE_KEY_FILE',
    ...Object.entries({ ...env, ...access }).map(([name, value]) => `export ${name}=${quoteArgument(value)}`),
    `rackwright() { ${quoteArgument(process.execPath)} ${quoteArgument(ownProgram())} "$@"; }`,
  ];
  await writeFile(join(folder, 'enter'), `${script.join('\n')}\n`);
  print(`
The rack keeps running until you press Ctrl-C here. In a second terminal:

  . ${join(folder, 'enter')}

  rackwright get machines rack.yaml            list the machines
  rackwright describe machine cp-1 rack.yaml   show details of one machine
  rackwright up rack.yaml                      run the install again (no changes)
  kubectl get nodes                            query the cluster`);
  await left;
  print('\nThe rack was shut down and its files were deleted.');
}
