import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const rackFile = readFileSync('examples/three-nodes/rack.yaml', 'utf8');

describe('rackwright dhcp print', () => {
  let world: CliWorld;
  const run = async (...argv: string[]) => {
    const exitCode = await runCli(['dhcp', 'print', ...argv], world);
    return { exitCode, ...world.said };
  };

  beforeEach(async () => {
    world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', rackFile, 0o644);
  });

  it('prints the options from the rack file, with the boot server address', async () => {
    const { exitCode, out, err } = await run('--for', 'dnsmasq', '--server', '10.20.0.2', 'rack.yaml');
    expect([exitCode, err]).toEqual([0, '']);
    expect(out).toContain('talos-amd64.efi,10.20.0.2,10.20.0.2\n');
    expect(out).toContain('http://10.20.0.2:8080/talos-amd64.efi');
    expect(out).not.toContain('arm64');
  });

  it('prints only the configured boot method and the architectures of boot.assets', async () => {
    const assets = rackFile.replace(
      /boot:\n(  .*\n)+/,
      'boot: { assets: { architectures: [arm64] }, through: uefi-http }\n',
    );
    await world.files.writeAtomically('/work/rack.yaml', assets, 0o644);
    const { out } = await run('--for', 'dnsmasq', '--server', '10.20.0.2', 'rack.yaml');
    expect(out).toContain('http://10.20.0.2:8080/talos-arm64.efi');
    expect(out).not.toMatch(/amd64|,talos-arm64/);
  });

  it('works without a rack file when all flags are given', async () => {
    const { exitCode, out } = await run('--for', 'isc', '--server', '10.0.0.9', '--arch', 'arm64', '--http-port', '81');
    expect(exitCode).toBe(0);
    expect(out).toContain('filename "http://10.0.0.9:81/talos-arm64.efi";');
    expect(out).not.toContain('amd64');
  });

  it('omits BIOS and iPXE when iPXE is not installed, unless --ipxe is given', async () => {
    expect((await run('--for', 'kea', '--server', '10.0.0.9')).out).not.toContain('ipxe');
    const { out } = await run('--for', 'kea', '--server', '10.0.0.9', '--ipxe');
    expect(out).toContain('undionly.kpxe');
    expect(out).toContain('talos-amd64.ipxe');
  });

  describe('with boot.through set to ipxe', () => {
    const argv = ['--for', 'dnsmasq', '--server', '10.20.0.2', 'rack.yaml'] as const;
    const place = (...names: readonly string[]) =>
      Promise.all(names.map((name) => world.files.writeAtomically(name, 'a program', 0o644)));

    beforeEach(async () => {
      const through = rackFile.replace(/^boot:\n/m, 'boot:\n  through: ipxe\n  ipxe: our-ipxe\n');
      await world.files.writeAtomically('/work/rack.yaml', through, 0o644);
    });

    it('uses the iPXE directory from the rack file', async () => {
      await place('/work/our-ipxe/undionly.kpxe', '/work/our-ipxe/snponly.efi');
      const { exitCode, out, err } = await run(...argv);
      expect([exitCode, err]).toEqual([0, '']);
      for (const name of [',undionly.kpxe,', ',snponly.efi,', '/snponly.efi', '.ipxe']) expect(out).toContain(name);
    });

    it('assumes that all iPXE binaries exist with --ipxe', async () => {
      const { exitCode, out, err } = await run(...argv, '--ipxe', '--arch', 'amd64,arm64');
      expect([exitCode, err]).toEqual([0, '']);
      for (const name of [',undionly.kpxe,', ',snponly.efi,', ',snponly-arm64.efi,']) expect(out).toContain(name);
    });

    it('warns about skipped machines when one iPXE binary is missing', async () => {
      await place('/usr/lib/ipxe/undionly.kpxe');
      const { exitCode, out, err } = await run(...argv);
      expect([exitCode, err]).toEqual([0, mentioning('snponly.efi', '--ipxe')]);
      expect(out).toContain('undionly.kpxe');
    });

    it.each([[[]], [['--no-ipxe']]])('prints only a remedy when no iPXE is available: %j', async (more) => {
      if (more.length > 0) await place('/usr/lib/ipxe/undionly.kpxe');
      const { exitCode, out, err } = await run(...argv, ...more);
      expect([exitCode, out]).toEqual([4, '']);
      expect(err).toContain('bin/no-ipxe-to-print');
      expect(err).toMatch(mentions('undionly.kpxe, snponly.efi', 'boot.ipxe', '--ipxe'));
    });
  });

  it.each([
    ['no address', ['--for', 'kea', 'rack.yaml'], '--server'],
    ['an unknown DHCP server', ['--for', 'bind', 'rack.yaml'], 'bind'],
    ['an invalid address', ['--for', 'kea', '--server', 'me'], 'IPv4'],
    ['an unsupported architecture', ['--for', 'kea', '--arch', 'z80'], 'amd64,arm64'],
    ['a missing rack file', ['--for', 'kea', 'no.yaml'], 'no.yaml'],
  ])('refuses %s with exit code 4', async (_, argv, message) => {
    const { exitCode, out, err } = await run(...argv);
    expect([exitCode, out]).toEqual([4, '']);
    expect(err).toContain(message);
  });
});
