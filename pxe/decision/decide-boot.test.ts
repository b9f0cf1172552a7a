import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { bootFiles } from './boot-file.ts';
import {
  type AvailableBootFiles,
  admitUnknownMachines,
  advertisementOf,
  allowsFile,
  type BootIntent,
  type DiskBootMethod,
  decideBoot,
  offeredBy,
} from './decide-boot.ts';
import type { BootClient, ClientFirmware } from './identify-client.ts';
import { httpClient, pxeClient } from './request.fixture.ts';

const offers: AvailableBootFiles = {
  ukis: { amd64: '/srv/amd64', arm64: '/srv/arm64' },
  kernels: ['amd64', 'arm64'],
  loaders: ['undionly.kpxe', 'snponly.efi'],
  httpOrigin: 'http://10.0.0.2:8080',
};
const boot: BootIntent = { kind: 'boot', machine: 'node-1' };

describe('decideBoot', () => {
  it.each<[string, BootClient, string]>([
    ['x64 UEFI', pxeClient, 'tftp:talos-amd64.efi'],
    ['x64 UEFI that announces EBC', { ...pxeClient, architectures: [9] }, 'tftp:talos-amd64.efi'],
    ['arm64 UEFI', { ...pxeClient, architectures: [11] }, 'tftp:talos-arm64.efi'],
    ['x64 UEFI over HTTP', httpClient, 'http://10.0.0.2:8080/talos-amd64.efi'],
    ['arm64 UEFI over HTTP', { ...httpClient, architectures: [19] }, 'http://10.0.0.2:8080/talos-arm64.efi'],
    ['a client whose second architecture matches', { ...pxeClient, architectures: [6, 7] }, 'tftp:talos-amd64.efi'],
  ])('gives %s its UKI', (_, client, offered) => {
    expect(offeredBy(decideBoot(client, boot, offers))).toBe(offered);
  });

  it.each<[string, Partial<BootClient>, string]>([
    ['iPXE on BIOS', { architectures: [0] }, 'http://10.0.0.2:8080/talos-amd64.ipxe'],
    ['iPXE on x64 UEFI', { architectures: [7] }, 'http://10.0.0.2:8080/talos-amd64.ipxe'],
    ['iPXE on arm64 UEFI', { architectures: [11] }, 'http://10.0.0.2:8080/talos-arm64.ipxe'],
  ])('gives %s a script instead of a UKI, whose command line iPXE would replace', (_, some, url) => {
    const client: BootClient = { ...pxeClient, ...some, firmware: 'ipxe' };
    for (const intent of [boot, { ...boot, through: 'ipxe' } as const]) {
      const decision = decideBoot(client, intent, offers);
      expect([decision.kind, offeredBy(decision)]).toEqual(['ipxe-script', url]);
    }
  });

  it('gives a BIOS machine iPXE, or a remedy if iPXE is missing', () => {
    const client: BootClient = { ...pxeClient, firmware: 'bios-pxe', architectures: [0] };
    expect(offeredBy(decideBoot(client, boot, offers))).toBe('tftp:undionly.kpxe');
    expect(decideBoot(client, boot, { ...offers, loaders: [] })).toMatchObject({
      kind: 'hold',
      reason: mentioning('BIOS', 'undionly.kpxe', 'UEFI'),
    });
  });

  it('chainloads iPXE on UEFI when configured', () => {
    const through: BootIntent = { ...boot, through: 'ipxe' };
    const given = [pxeClient, httpClient].map((client) => offeredBy(decideBoot(client, through, offers)));
    expect(given).toEqual(['tftp:snponly.efi', 'http://10.0.0.2:8080/snponly.efi']);
  });

  it.each<[BootIntent, readonly (string | undefined)[]]>([
    [{ ...boot, through: 'uefi-http' }, [undefined, 'http://10.0.0.2:8080/talos-amd64.efi', undefined, undefined]],
    [{ ...boot, through: 'uefi-tftp' }, ['tftp:talos-amd64.efi', undefined, undefined, undefined]],
    [
      { ...boot, through: 'ipxe' },
      [
        'tftp:snponly.efi',
        'http://10.0.0.2:8080/snponly.efi',
        'http://10.0.0.2:8080/talos-amd64.ipxe',
        'tftp:undionly.kpxe',
      ],
    ],
  ])('answers only requests that use the configured method: $through', (intent, expected) => {
    const ipxe: BootClient = { ...pxeClient, firmware: 'ipxe' };
    const bios: BootClient = { ...pxeClient, firmware: 'bios-pxe', architectures: [0] };
    const decisions = [pxeClient, httpClient, ipxe, bios].map((client) => decideBoot(client, intent, offers));
    expect(decisions.map(offeredBy)).toEqual(expected);
  });

  it('explains why a request with another method is held', () => {
    expect(decideBoot(pxeClient, { ...boot, through: 'uefi-http' }, offers)).toMatchObject({
      kind: 'hold',
      machine: 'node-1',
      reason: mentioning('boot.through', 'uefi-http', 'x64 UEFI'),
    });
  });

  describe('an installed machine that needs an offer to boot from disk', () => {
    const bios: BootClient = { ...pxeClient, firmware: 'bios-pxe', architectures: [0] };
    const ipxe: BootClient = { ...bios, firmware: 'ipxe' };
    const toDisk = (client: BootClient, through: DiskBootMethod, more: Partial<AvailableBootFiles> = {}) =>
      decideBoot(client, { kind: 'local-disk', machine: 'node-1', through }, { ...offers, ...more });

    it.each<[DiskBootMethod, readonly (string | undefined)[]]>([
      [
        'exit',
        [
          'tftp:snponly.efi',
          'http://10.0.0.2:8080/snponly.efi',
          'tftp:undionly.kpxe',
          'http://10.0.0.2:8080/exit.ipxe',
        ],
      ],
      [
        'sanboot',
        [
          'tftp:snponly.efi',
          'http://10.0.0.2:8080/snponly.efi',
          'tftp:undionly.kpxe',
          'http://10.0.0.2:8080/sanboot.ipxe',
        ],
      ],
      [
        'not-found',
        [
          'tftp:boot-from-disk.efi',
          'http://10.0.0.2:8080/boot-from-disk.efi',
          'tftp:boot-from-disk.efi',
          'http://10.0.0.2:8080/boot-from-disk.efi',
        ],
      ],
    ])('is offered %s, never Talos', (through, expected) => {
      const decisions = [pxeClient, httpClient, bios, ipxe].map((client) => toDisk(client, through));
      expect(decisions.map(offeredBy)).toEqual(expected);
      for (const decision of decisions) {
        expect(decision.kind).toBe('local-disk');
        const talos = bootFiles.filter((file) => allowsFile(decision, file) && file.kind === 'uki');
        expect([...talos, ...bootFiles.filter((file) => file.kind === 'initrd' && allowsFile(decision, file))]).toEqual(
          [],
        );
      }
    });

    it.each<[number, string | undefined, string | undefined]>([
      [22, 'boot-from-disk.efi', 'PXEClient'],
      [24, 'http://10.0.0.2:8080/boot-from-disk.efi', 'HTTPClient'],
      [23, undefined, undefined],
    ])('is offered a missing file over the transport of its U-Boot: %i', (type, bootFile, vendorClass) => {
      const client: BootClient = { ...pxeClient, firmware: 'u-boot', architectures: [type] };
      const advertisement = advertisementOf(toDisk(client, 'not-found'));
      expect([advertisement?.bootFile, advertisement?.vendorClass]).toEqual([bootFile, vendorClass]);
    });

    it('gets no offer if iPXE is required but missing', () => {
      expect(offeredBy(toDisk(bios, 'exit', { loaders: [] }))).toBeUndefined();
      expect(offeredBy(toDisk(ipxe, 'exit', { loaders: [] }))).toBe('http://10.0.0.2:8080/exit.ipxe');
    });
  });

  it('does not offer iPXE if no kernel could be served afterwards', () => {
    const client: BootClient = { ...pxeClient, firmware: 'bios-pxe', architectures: [0] };
    for (const one of [client, { ...client, firmware: 'ipxe' } as const]) {
      expect(decideBoot(one, boot, { ...offers, kernels: ['arm64'] })).toMatchObject({
        kind: 'hold',
        reason: mentioning('UKI', 'amd64', 'iPXE'),
      });
    }
  });

  it.each<[number, string]>([
    [22, 'tftp:talos-arm64.efi'],
    [24, 'http://10.0.0.2:8080/talos-arm64.efi'],
  ])('gives U-Boot of architecture %i the UKI as an EFI executable', (type, offered) => {
    expect(offeredBy(decideBoot({ ...pxeClient, firmware: 'u-boot', architectures: [type] }, boot, offers))).toBe(
      offered,
    );
  });

  it.each<[ClientFirmware, number, string]>([
    ['uefi-pxe', 6, mentioning('x86 UEFI', 32)],
    ['bios-http', 20, mentioning('x86 BIOS HTTP', 'UEFI')],
    ['other', 99, mentioning(99)],
  ])('holds a client without a boot file: %s %i', (firmware, type, reason) => {
    expect(decideBoot({ ...pxeClient, firmware, architectures: [type] }, boot, offers)).toMatchObject({
      kind: 'hold',
      reason,
    });
  });

  it('holds a machine whose architecture has no UKI', () => {
    const decision = decideBoot(httpClient, boot, { ...offers, ukis: { arm64: '/srv/arm64' } });
    expect(decision).toMatchObject({ kind: 'hold', reason: mentioning('boot.uki.amd64') });
  });

  it('offers nothing to an installed or held machine', () => {
    const installed: BootIntent = { kind: 'local-disk', machine: 'node-1' };
    const held: BootIntent = { kind: 'hold', reason: 'not in the rack file' };
    expect([decideBoot(pxeClient, installed, offers), decideBoot(httpClient, held, offers)]).toEqual([installed, held]);
    expect(offeredBy(decideBoot(pxeClient, installed, offers))).toBeUndefined();
  });

  it('admits an unknown machine during discovery, but not one held for another reason', () => {
    const unknownIntent: BootIntent = { kind: 'hold', reason: 'not in the rack file', isUnknownMachine: true };
    const doubted: BootIntent = { kind: 'hold', reason: 'two entries mean it' };
    expect(admitUnknownMachines(unknownIntent, true)).toEqual({ kind: 'boot' });
    expect(admitUnknownMachines(unknownIntent, false)).toBe(unknownIntent);
    expect(admitUnknownMachines(doubted, true)).toBe(doubted);
    expect(offeredBy(decideBoot(pxeClient, admitUnknownMachines(unknownIntent, true), offers))).toBe(
      'tftp:talos-amd64.efi',
    );
  });
});
