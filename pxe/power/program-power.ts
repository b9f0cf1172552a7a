import { dirname } from 'node:path';
import type { RunProgram } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import type { MachinePower, PowerState } from './machine-power.ts';
import { powerCannot, powerRefused } from './power-faults.ts';

const patience = seconds(60);
/** The exit code for an unsupported action: EX_UNAVAILABLE in `sysexits.h`. */
const unavailable = 69;

/**
 * Controls power through the operator's program, for a PDU, relay or datacenter API. Called as `PROGRAM ACTION
 * MACHINE`.
 */
export function programPower(
  { program, machine }: { readonly program: string; readonly machine: string },
  runProgram: RunProgram,
): MachinePower {
  const by = program;
  const run = async (word: string, what: string, signal: AbortSignal): Promise<string> => {
    const late = AbortSignal.any([signal, AbortSignal.timeout(patience)]);
    const call = { argv: [program, word, machine], directory: dirname(program), input: '' };
    const { exitCode, output } = await runProgram(call, late);
    if (exitCode === unavailable) throw powerCannot({ by, what });
    const said = output.trim().slice(0, 300);
    if (exitCode !== 0) throw powerRefused({ by, what, why: `exit code ${exitCode ?? 'none'}, ${said}` });
    return said;
  };
  const order = async (word: string, what: string, signal: AbortSignal) => {
    await run(word, what, signal);
  };
  return {
    by,
    async status(signal) {
      const what = 'report the power state';
      // Use the last line; earlier ones may be warnings.
      const said = (await run('status', what, signal)).split('\n').at(-1) ?? '';
      if (!isState(said))
        throw powerRefused({ by, what, why: `it printed "${said.slice(0, 60)}" instead of on or off` });
      return said;
    },
    on: (signal) => order('on', 'power on the machine', signal),
    off: (_how, signal) => order('off', 'power off the machine', signal),
    identify: (isOn, signal) => order(isOn ? 'identify' : 'identify-off', 'set the identify LED', signal),
    bootFromNetworkOnce: (signal) => order('network-boot', 'set a one-time network boot', signal),
  };
}

const isState = (text: string): text is PowerState => ['on', 'off', 'changing'].includes(text);
