import { describe, expect, it } from 'vitest';
import type { ProgramCall } from '../../core/ports.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { ipmiPower } from './ipmi-power.ts';
import { programPower } from './program-power.ts';
import { magicPacket } from './wake-on-lan.ts';

const { signal } = new AbortController();

/** A fake program with this result, and the calls that it received. */
function program(end: { exitCode?: number | undefined; output: string }) {
  const calls: ProgramCall[] = [];
  const run = async (call: ProgramCall) => {
    calls.push(call);
    return { exitCode: 0, ...end };
  };
  return { calls, run };
}

describe('ipmiPower', () => {
  const place = { address: '10.0.1.11', port: 623, login: { user: 'root', password: 'calvin' }, by: 'the board' };

  it('reads the power state without exposing the password in the arguments', async () => {
    const { calls, run } = program({ output: 'Chassis Power is off\n' });
    expect(await ipmiPower(place, run).status(signal)).toBe('off');
    expect(calls[0]?.argv.join(' ')).toBe('ipmitool -I lanplus -H 10.0.1.11 -p 623 -U root -E chassis power status');
    expect(calls[0]?.env).toEqual({ IPMI_PASSWORD: 'calvin' });
  });

  it.each([
    'IANA PEN registry open failed: No such file or directory',
    'Get HPM.x Capabilities request failed, compcode = d4',
  ])('ignores the warning "%s"', async (warning) => {
    const power = ipmiPower(place, program({ output: `${warning}\nChassis Power is on\n` }).run);
    expect(await power.status(signal)).toBe('on');
    await expect(Promise.all([power.on(signal), power.bootFromNetworkOnce(signal)])).resolves.toHaveLength(2);
  });

  it('detects failure from ipmitool’s output despite exit code 0', async () => {
    const refused = program({ output: 'Set Chassis Boot Parameter 5 failed: Invalid data field in request\n' });
    await expect(ipmiPower(place, refused.run).bootFromNetworkOnce(signal)).rejects.toThrow(/Invalid data field/);
    const silent = program({ exitCode: 1, output: 'Error: Unable to establish IPMI v2 / RMCP+ session\n' });
    await expect(ipmiPower(place, silent.run).on(signal)).rejects.toThrow(mentions('the board', 'BMC'));
    const absent = program({ exitCode: undefined, output: 'spawn ipmitool ENOENT' });
    await expect(ipmiPower(place, absent.run).on(signal)).rejects.toMatchObject({ code: 'pxe/ipmitool-missing' });
  });
});

describe('programPower', () => {
  const of = { program: '/rack/pdu.sh', machine: 'cp-1' };
  const ending = (exitCode: number, output = '') => programPower(of, async () => ({ exitCode, output }));

  it('accepts only a valid power state', async () => {
    expect(await ending(0, 'off\n').status(signal)).toBe('off');
    await expect(ending(0, 'OK\n').status(signal)).rejects.toThrow(mentions('/rack/pdu.sh', '"OK"'));
  });

  it('distinguishes an unsupported action from a failure', async () => {
    await expect(ending(69).identify(true, signal)).rejects.toMatchObject({ code: 'pxe/power-cannot' });
    await expect(ending(1).identify(true, signal)).rejects.toMatchObject({ code: 'pxe/power-refused' });
  });
});

it('magicPacket is six ff octets followed by the MAC address sixteen times', () => {
  const bytes = Buffer.from(magicPacket(parseMac('52:54:00:12:34:56')!)).toString('hex');
  expect(bytes).toMatch(/^f{12}(525400123456){16}$/);
});
