import type { RunProgram } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import type { MachinePower, PowerLogin } from './machine-power.ts';
import { ipmitoolMissing, powerRefused } from './power-faults.ts';

export interface IpmiPlace {
  readonly address: string;
  readonly port: number;
  readonly login: PowerLogin;
  /** Names the BMC in messages. */
  readonly by: string;
}

const patience = seconds(30);

/** Builds an ipmitool command. The password is passed in the environment, where other users cannot see it. */
export const ipmitoolCall = ({ address, port, login }: IpmiPlace, args: readonly string[]) => ({
  argv: ['ipmitool', '-I', 'lanplus', '-H', address, '-p', String(port), '-U', login.user, '-E', ...args],
  env: { IPMI_PASSWORD: login.password },
});

/** Controls a machine's power over IPMI 2.0, using ipmitool. */
export function ipmiPower(place: IpmiPlace, runProgram: RunProgram): MachinePower {
  const { by } = place;
  const run = async (args: readonly string[], what: string, signal: AbortSignal): Promise<string> => {
    const inTime = AbortSignal.any([signal, AbortSignal.timeout(patience)]);
    const { exitCode, output } = await runProgram(ipmitoolCall(place, args), inTime);
    if (exitCode === undefined && output.includes('ENOENT')) throw ipmitoolMissing({ by });
    // ipmitool exits with 0 even if the BMC rejects a boot override, so check its output too.
    const failure = output.split('\n').findLast((line) => /^Error|failed/.test(line));
    if (exitCode === 0 && failure === undefined) return output;
    const why = /Unable to establish/.test(failure ?? '')
      ? 'the BMC is unreachable or rejected the credentials'
      : (failure ?? (exitCode === undefined ? 'timed out' : `exit code ${exitCode}`));
    throw powerRefused({ by, what, why });
  };
  const order = async (args: readonly string[], what: string, signal: AbortSignal) => {
    await run(args, what, signal);
  };
  return {
    by,
    async status(signal) {
      const what = 'report the power state';
      const said = await run(['chassis', 'power', 'status'], what, signal);
      const [, state] = /Chassis Power is (on|off)/i.exec(said) ?? [];
      if (state === undefined) throw powerRefused({ by, what, why: said.trim() });
      return state.toLowerCase() === 'on' ? 'on' : 'off';
    },
    on: (signal) => order(['chassis', 'power', 'on'], 'power on the machine', signal),
    off: (how, signal) =>
      order(['chassis', 'power', how === 'gently' ? 'soft' : 'off'], 'power off the machine', signal),
    identify: (isOn, signal) => order(['chassis', 'identify', isOn ? 'force' : '0'], 'set the identify LED', signal),
    bootFromNetworkOnce: (signal) =>
      order(['chassis', 'bootdev', 'pxe', 'options=efiboot'], 'set a one-time network boot', signal),
  };
}
