import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { installDiskExpression, installDiskSelector, parseInstallDiskExpression } from './install-disk-selector.ts';

const disk = { name: 'sda', transport: 'sata' };
const selectorOf = (identity: { serial?: string; wwid?: string; transport?: string }) =>
  installDiskSelector({ ...disk, ...identity }, 'node-1');

describe('installDiskSelector', () => {
  it('selects by serial and WWID, or by whichever the disk has', () => {
    expect(selectorOf({ serial: 'S1', wwid: 'naa.5000' })).toEqual({ serial: 'S1', wwid: 'naa.5000' });
    expect(selectorOf({ serial: 'S1' })).toEqual({ serial: 'S1' });
    expect(selectorOf({ wwid: 'naa.5000' })).toEqual({ wwid: 'naa.5000' });
  });

  it('rejects a serial or WWID that Talos would read as a glob', () => {
    for (const name of ['S*', 'S?', '[S1]', '{S1}', 'S\\1']) {
      const fault = { code: 'talos/disk-not-nameable', kind: 'operator' };
      expect(() => selectorOf({ serial: name })).toThrow(expect.objectContaining(fault));
      expect(() => selectorOf({ serial: 'S1', wwid: name })).toThrow(expect.objectContaining(fault));
    }
  });

  it('rejects a disk without an identifier or without a transport', () => {
    expect(() => selectorOf({})).toThrow(mentions('node-1', 'sda', 'WWID'));
    expect(() => selectorOf({ serial: '' })).toThrow(mentions('node-1', 'sda', 'WWID'));
    expect(() => selectorOf({ serial: 'S1', transport: '' })).toThrow(/^(?!.*WWID).*node-1.*sda/);
  });
});

describe('installDiskExpression', () => {
  it('renders the same selector as CEL for Talos 1.14', () => {
    expect(installDiskExpression({ serial: 'S"1', wwid: 'naa.5000' })).toBe(
      'disk.transport != "" && disk.serial == "S\\"1" && disk.wwid == "naa.5000"',
    );
    expect(installDiskExpression({ wwid: 'naa.5000' })).toBe('disk.transport != "" && disk.wwid == "naa.5000"');
  });

  it('parses generated expressions, and no others', () => {
    for (const selector of [{ serial: 'S"1', wwid: 'naa.5000' }, { serial: 'S1' }, { wwid: 'x' }]) {
      expect(parseInstallDiskExpression(installDiskExpression(selector))).toEqual(selector);
    }
    expect(parseInstallDiskExpression('disk.size > 100u * GB')).toBeUndefined();
    expect(parseInstallDiskExpression('disk.transport != "" && disk.serial == "a" || true')).toBeUndefined();
  });
});
