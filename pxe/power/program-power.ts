import { dirname } from 'node:path';
import type { RunProgram } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { MachinePower, PowerState } from './machine-power.ts';
import { powerRefused, powerUnsupported } from './power-faults.ts';

const commandTimeout = seconds(60);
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
  const run = async (action: string, what: string, signal: AbortSignal): Promise<string> => {
    const combinedSignal = AbortSignal.any([signal, AbortSignal.timeout(scaleTimeout(commandTimeout))]);
    const call = { argv: [program, action, machine], directory: dirname(program), input: '' };
    const { exitCode, output } = await runProgram(call, combinedSignal);
    if (exitCode === unavailable) throw powerUnsupported({ by, what });
    const printed = output.trim().slice(0, 300);
    if (exitCode !== 0) throw powerRefused({ by, what, why: `exit code ${exitCode ?? 'none'}, ${printed}` });
    return printed;
  };
  const execute = async (action: string, what: string, signal: AbortSignal) => {
    await run(action, what, signal);
  };
  return {
    by,
    isHardOffOnly: true,
    async status(signal) {
      const what = 'report the power state';
      // Use the last line; earlier ones may be warnings.
      const printed = (await run('status', what, signal)).split('\n').at(-1) ?? '';
      if (!isState(printed))
        throw powerRefused({ by, what, why: `it printed "${printed.slice(0, 60)}" instead of on or off` });
      return printed;
    },
    on: (signal) => execute('on', 'power on the machine', signal),
    off: (_how, signal) => execute('off', 'power off the machine', signal),
    identify: (isOn, signal) => execute(isOn ? 'identify' : 'identify-off', 'set the identify LED', signal),
    bootFromNetworkOnce: (signal) => execute('network-boot', 'set a one-time network boot', signal),
  };
}

const isState = (text: string): text is PowerState => ['on', 'off', 'changing'].includes(text);
