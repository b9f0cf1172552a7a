import { describe, expect, it } from 'vitest';
import type { MachineReport } from '../../core/machines/machine-report.ts';
import { describeMachine } from './describe-machine.ts';
import { renderAge, renderMachineTable } from './machine-table.ts';

const bare: MachineReport = {
  apiVersion: 'rackwright.dev/v1alpha1',
  kind: 'Machine',
  identity: '52:54:00:00:00:01',
  identityBy: 'macs',
  identityReason: 'it tells no UUID',
  macs: ['52:54:00:00:00:01'],
  state: 'booting',
  conflicts: [],
  unknown: [],
};
const style = { isUtf8: false };

describe('renderMachineTable', () => {
  it('shows an unknown value as a question mark', () => {
    const [head, line] = renderMachineTable([bare], { ...style, isWide: true });
    expect(head).toMatch(/^NAME.*HOLD-REASON +LOCK-REASON$/);
    expect(line?.split(/ {3,}/)).toEqual([
      '-',
      'booting',
      '?',
      '52:54:00:00:00:01',
      '?',
      '?',
      '?',
      '?',
      '?',
      '?',
      '?',
      '?',
      '?',
      '?',
      '52:54:00:00:00:01',
      '?',
      '-',
      '-',
    ]);
  });

  it('replaces terminal control characters from machines', () => {
    const evil = { ...bare, system: { product: '\u{1b}[2J\nrm' } };
    const lines = [...renderMachineTable([evil], { ...style, isWide: false }), ...describeMachine(evil, style)];
    for (const line of lines) expect(line).toMatch(/^[ -~]*$/);
  });
});

describe('describeMachine', () => {
  it('marks each unknown value, with the reason', () => {
    const text = describeMachine({ ...bare, unknown: [{ fact: 'memory', why: 'it does not say' }] }, style).join('\n');
    expect(text).toMatchInlineSnapshot(`
      "Name:           not in a rack file
      Identity:       52:54:00:00:00:01 (it tells no UUID)
      UUID:           unknown
      MAC addresses:  52:54:00:00:00:01
      State:          booting
      Address:        unknown
      Last seen:      unknown
      Vendor:         unknown
      Product:        unknown
      Serial:         unknown
      Firmware:       unknown
      Secure Boot:    unknown
      Memory:         unknown

      Processors:
        unknown

      Memory modules:
        unknown

      Links:
        unknown

      Disks:
        unknown

      Leftovers from a previous Talos install:
        unknown

      Unknown:
        memory: it does not say"
    `);
    expect(text).toContain('memory: it does not say');
  });

  it('does not report an uninspected disk as blank', () => {
    const disk = { name: 'sda', path: '/dev/sda', sizeBytes: '1000', rotational: false, readOnly: false };
    const diskLines = (one: typeof disk) =>
      describeMachine({ ...bare, disks: [one] }, style).filter((line) => line.includes('sda') || /^ {4}/.test(line));
    const blank = { ...disk, signatures: [], contents: [] };
    expect([diskLines(disk), diskLines(blank)]).toMatchInlineSnapshot(`
      [
        [
          "  /dev/sda 1 kB no serial",
          "    contents not inspected yet",
        ],
        [
          "  /dev/sda 1 kB no serial",
          "    blank (Talos found no signatures)",
        ],
      ]
    `);
  });
});

describe('renderAge', () => {
  it.each([
    [0, '0s'],
    [59, '59s'],
    [60, '1m'],
    [7199, '1h'],
    [86_400 * 9, '9d'],
  ])('of %i seconds is %s', (seconds, text) => {
    expect(renderAge(seconds)).toBe(text);
  });
});
