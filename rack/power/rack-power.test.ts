import { beforeEach, describe, expect, it } from 'vitest';
import type { PinnedCall, ProgramCall } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { healthySpec } from '../../installer/preflight/testing/healthy-rack.ts';
import type { PowerLogin } from '../../pxe/index.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { savePowerLogin } from './power-logins.ts';
import { rackPower } from './rack-power.ts';

const { signal } = new AbortController();
const place = { spec: healthySpec, directory: '/racks', stateDirectory: '/state', identityPath: '/age.key' };
const [plain] = healthySpec.machines as [MachineSpec];
const { bmc: _, ...bare } = plain;
const bmc = { address: '10.0.1.11', through: 'redfish' } as const;

let files: MemoryFiles;
let asked: string[];
let ran: string[];
const ports = () => ({
  files,
  network: { interfaces: () => [], openUdp: () => Promise.reject(new Error('no Wake-on-LAN in this test')) },
  fetchPinned: async ({ url, headers }: PinnedCall) => {
    asked.push(`${url} ${Buffer.from(headers?.['authorization']?.split(' ')[1] ?? '', 'base64').toString()}`);
    return { status: 500, headers: {}, text: '' };
  },
  runProgram: async ({ argv }: ProgramCall) => {
    ran.push(argv.join(' '));
    return { exitCode: 0, output: 'on\n' };
  },
});

beforeEach(() => {
  files = new MemoryFiles();
  asked = [];
  ran = [];
});

describe('rackPower', () => {
  it('finds no power control without a BMC or without credentials', async () => {
    const powerOf = rackPower(place, ports());
    expect(await powerOf(bare)).toBeUndefined();
    expect(await powerOf({ ...bare, bmc })).toBeUndefined();
  });

  it('prefers the process’s login, then the machine’s, then the default', async () => {
    const save = (password: string, ...machines: string[]) =>
      savePowerLogin(place, { login: { user: 'root', password }, machines }, files);
    await save('all');
    await save('own', 'other');
    const logins: [string, PowerLogin?][] = [['some'], ['other'], ['other', { user: 'me', password: 'now' }]];
    for (const [name, powerLogin] of logins) {
      const power = await rackPower({ ...place, ...(powerLogin && { powerLogin }) }, ports())({ ...bare, name, bmc });
      await power?.status(signal).catch(() => undefined);
    }
    const root = 'https://10.0.1.11/redfish/v1/';
    expect(asked).toEqual([`${root} root:all`, `${root} root:own`, `${root} me:now`]);
  });

  it('prefers a power program, resolved next to the rack file, over the BMC', async () => {
    const power = await rackPower(place, ports())({ ...bare, name: 'cp-1', bmc, power: { program: 'pdu.sh' } });
    expect(await power?.status(signal)).toBe('on');
    expect(ran).toEqual(['/racks/pdu.sh status cp-1']);
  });
});
