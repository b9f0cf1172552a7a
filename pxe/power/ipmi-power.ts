import type { RunProgram } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { describeOverIpmi } from './ipmi-report.ts';
import type { MachinePower, PowerLogin } from './machine-power.ts';
import { ipmitoolMissing, powerRefused } from './power-faults.ts';

export interface IpmiTarget {
  readonly address: string;
  readonly port: number;
  readonly login: PowerLogin;
  /** Names the BMC in messages. */
  readonly by: string;
}

const commandTimeout = seconds(30);

/** ipmitool prints these and then works normally. */
const harmlessWarning = /IANA PEN registry|HPM\.x Capabilities/;

/** Builds an ipmitool command. The password is passed in the environment, where other users cannot see it. */
export const ipmitoolCall = ({ address, port, login }: IpmiTarget, args: readonly string[]) => ({
  argv: ['ipmitool', '-I', 'lanplus', '-H', address, '-p', String(port), '-U', login.user, '-E', ...args],
  env: { IPMI_PASSWORD: login.password },
});

/** Controls a machine's power over IPMI 2.0, using ipmitool. */
export function ipmiPower(target: IpmiTarget, runProgram: RunProgram): MachinePower {
  const { by } = target;
  const run = async (args: readonly string[], what: string, signal: AbortSignal): Promise<string> => {
    const combinedSignal = AbortSignal.any([signal, AbortSignal.timeout(scaleTimeout(commandTimeout))]);
    const { exitCode, output } = await runProgram(ipmitoolCall(target, args), combinedSignal);
    if (exitCode === undefined && output.includes('ENOENT')) throw ipmitoolMissing({ by });
    if (exitCode === 0) return output;
    const failure = output.split('\n').findLast((line) => /^Error|failed/.test(line) && !harmlessWarning.test(line));
    const why = /Unable to establish/.test(failure ?? '')
      ? 'the BMC is unreachable or rejected the credentials'
      : (failure ?? (exitCode === undefined ? 'timed out' : `exit code ${exitCode}`));
    throw powerRefused({ by, what, why });
  };
  const execute = async (args: readonly string[], what: string, signal: AbortSignal) => {
    await run(args, what, signal);
  };
  return {
    by,
    async status(signal) {
      const what = 'report the power state';
      const statusOutput = await run(['chassis', 'power', 'status'], what, signal);
      const [, state] = /Chassis Power is (on|off)/i.exec(statusOutput) ?? [];
      if (state === undefined) throw powerRefused({ by, what, why: statusOutput.trim() });
      return state.toLowerCase() === 'on' ? 'on' : 'off';
    },
    on: (signal) => execute(['chassis', 'power', 'on'], 'power on the machine', signal),
    off: (how, signal) =>
      execute(['chassis', 'power', how === 'gently' ? 'soft' : 'off'], 'power off the machine', signal),
    identify: (isOn, signal) => execute(['chassis', 'identify', isOn ? 'force' : '0'], 'set the identify LED', signal),
    describe: (signal) => describeOverIpmi((args, what) => run(args, what, signal)),
    async bootFromNetworkOnce(signal) {
      const what = 'set a one-time network boot';
      const output = await run(['chassis', 'bootdev', 'pxe', 'options=efiboot'], what, signal);
      // For this command alone, ipmitool exits with 0 when the BMC rejects it.
      const why = /^Set Chassis Boot Parameter .*failed.*/m.exec(output)?.[0];
      if (why !== undefined) throw powerRefused({ by, what, why });
    },
  };
}
