import { describe, expect, it } from 'vitest';
import { describeOverIpmi } from './ipmi-report.ts';
import { powerRefused } from './power-faults.ts';
import { describeSystem } from './redfish/describe-system.ts';

const link = (path: string) => ({ '@odata.id': path });
const part = (Name: string, Health: string, State = 'Enabled') => ({ Name, Status: { Health, State } });
const refusal = (what: string) => powerRefused({ by: 'BMC', what, why: 'HTTP 500' });

function describeWith(documents: Readonly<Record<string, object | undefined>>) {
  const all: Record<string, object | undefined> = {
    '/manager': { FirmwareVersion: '7.10.30.00' },
    '/chassis': { Thermal: link('/thermal'), Power: link('/power') },
    '/thermal': { Fans: [part('Fan 1', 'OK'), part('Fan 2', 'Critical', 'Absent')] },
    '/power': { PowerSupplies: [part('PSU 1', 'OK')] },
    '/storage': { Members: [link('/raid')] },
    '/raid': part('RAID controller', 'OK'),
    ...documents,
  };
  const content = {
    ...part('System', 'OK'),
    BiosVersion: '2.21.1',
    Storage: link('/storage'),
    Links: { ManagedBy: [link('/manager')], Chassis: [link('/chassis')] },
  };
  const get = async (path: string) =>
    (all[path] as Record<string, unknown> | undefined) ?? Promise.reject(refusal(path));
  return describeSystem({ path: '/system', content }, { get }, new AbortController().signal);
}

describe('a Redfish report', () => {
  it('has the versions, and ignores an empty bay', async () => {
    expect(await describeWith({})).toEqual({
      biosVersion: '2.21.1',
      firmwareVersion: '7.10.30.00',
      health: 'OK',
      problems: [],
      unread: [],
    });
  });

  it('names the components that are not OK, and takes the worst health', async () => {
    const raid = { Name: 'RAID controller', Status: { Health: 'OK', HealthRollup: 'Warning' } };
    expect(
      await describeWith({ '/raid': raid, '/power': { PowerSupplies: [part('PSU 2', 'Critical')] } }),
    ).toMatchObject({
      health: 'Critical',
      problems: [
        { component: 'RAID controller', health: 'Warning' },
        { component: 'PSU 2', health: 'Critical' },
      ],
    });
  });

  it('is not OK while a part cannot be read', async () => {
    const report = await describeWith({ '/power': undefined });
    expect([report.health, report.unread]).toEqual([undefined, [expect.stringContaining('/power')]]);
  });
});

describe('an IPMI report', () => {
  it('has the BMC version and the sensors beyond a threshold, also from a BMC without the BIOS version', async () => {
    const outputs: Record<string, string> = {
      'mc info': 'Device ID                 : 32\nFirmware Revision         : 1.73\n',
      'sdr list': 'CPU Temp | 41 degrees C | ok\nFAN1 | 300 RPM | nc\nFAN2 | no reading | ns\n',
    };
    expect(
      await describeOverIpmi(async (args, what) => outputs[args.join(' ')] ?? Promise.reject(refusal(what))),
    ).toEqual({
      firmwareVersion: '1.73',
      health: 'Warning',
      problems: [{ component: 'FAN1', health: 'Warning' }],
      unread: [],
    });
  });
});
