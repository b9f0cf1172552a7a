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
    for (const what of ['UUID: ', 'Vendor: ', 'Secure Boot: ', 'Memory: '])
      expect(text).toMatch(new RegExp(`${what} +unknown`));
    expect(text).toMatch(/Disks:\n {2}unknown/);
    expect(text).toContain('memory: it does not say');
  });

  it('does not report an uninspected disk as blank', () => {
    const disk = { name: 'sda', path: '/dev/sda', sizeBytes: '1000', rotational: false, readOnly: false };
    expect(describeMachine({ ...bare, disks: [disk] }, style).join('\n')).toContain('contents not inspected yet');
    const blank = { ...disk, signatures: [], contents: [] };
    expect(describeMachine({ ...bare, disks: [blank] }, style).join('\n')).toContain(
      'blank (Talos found no signatures)',
    );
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
