import type { RunProgram } from '../../core/ports.ts';
import { type IpmiTarget, ipmitoolCall } from './ipmi-power.ts';
import type { FollowConsole } from './machine-power.ts';
import { powerRefused } from './power-faults.ts';

/**
 * Serial over LAN (IPMI 2.0, section 15). A BMC has only one SOL session. An existing one is left open, and its user
 * compares the certificate fingerprint manually.
 */
export const ipmiConsole =
  (place: IpmiTarget, runProgram: RunProgram): FollowConsole =>
  async (onText, signal) => {
    const { output } = await runProgram({ ...ipmitoolCall(place, ['sol', 'activate']), onOutput: onText }, signal);
    const why = output.trim().split('\n').at(-1) ?? '';
    if (!signal.aborted) throw powerRefused({ by: place.by, what: 'open the serial console', why });
  };
