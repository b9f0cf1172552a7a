import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import { evaluateHost } from './evaluate-host.ts';
import type { HostFacts } from './host-facts.ts';

const good: HostFacts = {
  interface: { name: 'eno2', addresses: ['10.0.0.2'], isWireless: false, carriesDefaultRoute: false },
  ports: [
    { protocol: 'UDP', port: 67, service: 'dhcp' },
    { protocol: 'UDP', port: 69, service: 'tftp' },
  ],
  firewall: { dropping: [], namedPorts: [] },
  ukis: [{ architecture: 'amd64', path: '/talos.efi', sizeBytes: 100 * 2 ** 20 }],
  freeBytes: 2 ** 40,
  now: new Date('2026-11-01T00:00:00Z'),
  isClockSynchronized: true,
};
const verdict = (facts: Partial<HostFacts>, id: string) =>
  evaluateHost({ ...good, ...facts }).find((finding) => finding.id === id)?.verdict;
const without = (key: keyof HostFacts) => {
  const { [key]: _, ...rest } = good;
  return rest as HostFacts;
};
const iPXE = (names: readonly string[], isWanted: boolean) => ({
  found: names.map((name) => ({ name, path: `/i/${name}` })),
  architectures: ['amd64'] as const,
  isWanted,
});

describe('evaluating the host', () => {
  it('passes a host without problems', () => {
    expect(evaluateHost(good).map((finding) => finding.verdict)).toEqual(Array(9).fill('pass'));
  });

  const link = { name: 'wlan0', addresses: ['10.0.0.2'] };
  const dhcp = { protocol: 'UDP', port: 67, service: 'dhcp', holder: { program: 'dnsmasq', pid: 1 } } as const;
  const tftp = { protocol: 'UDP', port: 69, service: 'tftp', holder: { program: 'atftpd', pid: 2 } } as const;
  it.each<[string, Partial<HostFacts>, string, string]>([
    ['an interface without an address', { interface: { ...link, addresses: [] } }, 'boot/interface', 'fail'],
    ['a wireless interface', { interface: { ...link, isWireless: true } }, 'boot/wireless', 'fail'],
    ['an interface of unknown type', { interface: link }, 'boot/wireless', 'unknown'],
    [
      'an interface with the default route',
      { interface: { ...link, carriesDefaultRoute: true } },
      'boot/default-route',
      'warn',
    ],
    ['routes that could not be read', { interface: link }, 'boot/default-route', 'unknown'],
    ['a DHCP server on this host', { ports: [dhcp] }, 'boot/port-dhcp', 'warn'],
    ['a TFTP server on this host', { ports: [tftp] }, 'boot/port-tftp', 'fail'],
    [
      'Rackwright’s own boot server',
      { ports: [{ ...tftp, holder: { program: 'node rackwright.js', pid: 3 } }] },
      'boot/port-tftp',
      'pass',
    ],
    [
      'a systemd socket unit',
      { ports: [{ ...tftp, holder: { program: 'systemd', pid: 1 } }] },
      'boot/port-tftp',
      'warn',
    ],
    [
      'a firewall without a rule for a port',
      { firewall: { dropping: ['f in'], namedPorts: [67] } },
      'boot/firewall',
      'fail',
    ],
    ['a firewall with rules', { firewall: { dropping: ['f in'], namedPorts: [67, 69] } }, 'boot/firewall', 'pass'],
    ['no UKI', { ukis: [{ architecture: 'arm64', path: '/a' }] }, 'boot/uki-arm64', 'fail'],
    [
      'an error page in place of a UKI',
      { ukis: [{ architecture: 'arm64', path: '/a', sizeBytes: 9 }] },
      'boot/uki-arm64',
      'fail',
    ],
    ['an image that is not cached', { cache: { wanted: 2, missing: ['a'] } }, 'boot/cache', 'fail'],
    ['a cache with all images', { cache: { wanted: 2, missing: [] } }, 'boot/cache', 'pass'],
    ['a factory that is not needed', { factory: { origin: 'https://f', isNeeded: false } }, 'boot/factory', 'pass'],
    ['a reachable factory', { factory: { origin: 'https://f', isNeeded: true } }, 'boot/factory', 'pass'],
    [
      'an unreachable factory',
      { factory: { origin: 'https://f', isNeeded: true, why: 'timed out' } },
      'boot/factory',
      'fail',
    ],
    ['all iPXE binaries', { loaders: iPXE(['undionly.kpxe', 'snponly.efi'], true) }, 'boot/ipxe', 'pass'],
    ['an iPXE for BIOS machines', { loaders: iPXE(['undionly.kpxe'], false) }, 'boot/ipxe', 'pass'],
    ['no iPXE for possible BIOS machines', { loaders: iPXE([], false) }, 'boot/ipxe', 'warn'],
    ['only UEFI iPXE, with possible BIOS machines', { loaders: iPXE(['snponly.efi'], true) }, 'boot/ipxe', 'warn'],
    ['no iPXE although the rack file requires it', { loaders: iPXE([], true) }, 'boot/ipxe', 'fail'],
    ['only BIOS iPXE although UEFI requires it', { loaders: iPXE(['undionly.kpxe'], true) }, 'boot/ipxe', 'fail'],
    [
      'iPXE for the other architecture',
      { loaders: { ...iPXE(['undionly.kpxe', 'snponly.efi'], true), architectures: ['arm64'] } },
      'boot/ipxe',
      'fail',
    ],
    [
      'no iPXE and no BIOS machines',
      { loaders: { ...iPXE([], false), architectures: ['arm64'] } },
      'boot/ipxe',
      'pass',
    ],
    ['a full disk', { freeBytes: 1 }, 'boot/disk-space', 'fail'],
    ['a clock that was never set', { now: new Date('1970-01-01T00:00:00Z') }, 'boot/clock', 'fail'],
    ['an unsynchronized clock', { isClockSynchronized: false }, 'boot/clock', 'warn'],
  ])('judges %s', (_, facts, id, expected) => {
    expect(verdict(facts, id)).toBe(expected);
  });

  it.each([
    ['interface', 'boot/interface', 'fail'],
    ['firewall', 'boot/firewall', 'unknown'],
    ['freeBytes', 'boot/disk-space', 'unknown'],
    ['isClockSynchronized', 'boot/clock', 'unknown'],
  ] as const)('never passes a fact that could not be read: %s', (key, id, expected) => {
    expect(evaluateHost(without(key)).find((one) => one.id === id)?.verdict).toBe(expected);
  });

  it('names only the missing iPXE binary', () => {
    const evaluated = evaluateHost({ ...good, loaders: iPXE(['undionly.kpxe'], true) }).find(
      ({ id }) => id === 'boot/ipxe',
    );
    expect(evaluated?.says).toMatch(mentions('snponly.efi'));
    expect(evaluated?.says).not.toContain('undionly.kpxe');
  });

  it('gives a remedy for every finding that does not pass', () => {
    const bad: HostFacts = {
      ...good,
      ports: [dhcp, tftp],
      ukis: [{ architecture: 'arm64', path: '/a' }],
      freeBytes: 1,
      loaders: iPXE([], false),
      factory: { origin: 'https://f', isNeeded: true, why: 'timed out' },
    };
    for (const finding of evaluateHost(bad)) {
      if (finding.verdict !== 'pass') expect(finding.remedy).toMatch(/\.$/);
    }
  });
});
