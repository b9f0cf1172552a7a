import { describe, expect, it } from 'vitest';
import { diskSelector } from '../../core/rack-spec/keys/disk-selector.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { recordedDisks } from '../../test/recorded/recorded-disks.ts';
import { explainDiskMismatch, renderDiskSelector } from './explain-disk-mismatch.ts';
import { idOf, resolveDisk } from './matching/resolve-disk.ts';

describe('disk selectors against disks recorded from a real Talos', () => {
  it.each([
    [{ serial: 'S64HNE0T500110' }, 'nvme0n1'],
    [{ serial: 'VB0001' }, 'vda'],
    [{ transport: 'megaraid_sas' }, 'sda'],
    [{ wwid: 'naa.5000c500a1b2c3d4' }, 'sda'],
    [{ wwid: 'naa.55cd2e4152c1ab10' }, 'sdb'],
    [{ model: 'INTEL_SSDSC2KB48' }, 'sdb'],
    [{ wwid: 't10.ATA     QEMU HARDDISK                           MD0001' }, 'sdc'],
  ])('%j is valid in a rack file and matches %s', (selector, name) => {
    expect(resolveDisk(diskSelector.parse(selector), recordedDisks)).toMatchObject({ kind: 'one', disk: { name } });
  });

  it('has no id for a USB disk, which reports neither serial nor WWID', () => {
    const usb = recordedDisks.find(({ transport }) => transport === 'usb')!;
    expect(idOf(usb, recordedDisks)).toBeUndefined();
  });

  it.each([
    [{ serial: 'Z4Z0ABCD' }, mentions('/dev/sda, /dev/sdb, /dev/sdc, /dev/sdd')],
    [{ model: 'INTEL_SSDSC2KB480G8' }, /\/dev\/sdb.*INTEL_SSDSC2KB48\b/],
    [{ transport: 'sas' }, mentions('sas', 'nvme, megaraid_sas, sata, usb, virtio')],
    [{ wwid: 'naa.55cd2e4152c1ab10', except: [{ transport: 'sata' }] }, mentions('/dev/sdb')],
    [{ wwid: 'naa.5' }, /^[^/]+$/],
  ])('%j matches no disk and gets a hint', (selector, words) => {
    const resolution = resolveDisk(selector, recordedDisks);
    expect(resolution.kind).toBe('none');
    expect(explainDiskMismatch(selector, resolution.kind === 'none' ? resolution.disks : [])).toMatch(words);
  });

  it('formats a selector', () => {
    expect(renderDiskSelector({ transport: 'sata', minSizeGB: 900 })).toBe('transport sata, minSizeGB 900');
  });
});
