import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import type { StampedEvent } from '../../../core/event.ts';
import { labMachines } from '../../../simulator/lab-scenario.fixture.ts';
import { bmcLogin } from '../../interop/bmc/start-bmcs.ts';
import { ProvisioningNetwork } from '../provisioning-network.ts';
import type { RunningProgram } from '../running-program.ts';

/** Second octet of the simulated Talos node's loopback address. */
export const net = 98;
export const { mac = '', uuid = '' } = labMachines({ net })[0] ?? {};

/**
 * An ipmitool wrapper that fixes the cipher suite, because ipmi_sim does not list its ciphers and ipmitool would probe
 * for 10 s before each call. It also saves the console output for the test.
 */
const ipmitool = (folder: string) => `#!/bin/bash
case "$*" in *'sol activate'*) exec > >(tee -a ${folder}/console) ;; esac
exec /usr/bin/ipmitool -C 3 "$@"
`;

/**
 * Sets up a network with a DHCP server, and a rack file for one machine with this BMC. Both are removed when the test
 * ends.
 */
export async function openBmcLab(bmc: { readonly port: number } & Record<string, unknown>) {
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-hall-'));
  const network = new ProvisioningNetwork(`rw-${process.pid}-${bmc.port}`);
  onTestFinished(async () => {
    await network.close();
    await rm(folder, { recursive: true, force: true });
  });
  await network.open();
  await network.startDhcpServer('silent');
  const machine = { name: 'cp-1', role: 'controlplane', mac, uuid, address: '10.98.0.11' };
  const rackFile = {
    ...{ apiVersion: 'rackwright.dev/v1alpha1', kind: 'Rack', name: 'hall' },
    ...{ talos: { version: 'v1.13.9' }, kubernetes: { version: 'v1.34.1' } },
    network: { interface: 'br0', subnet: '10.98.0.0/24', vip: '10.98.0.10' },
    boot: { uki: { amd64: 'uki-amd64.efi' } },
    cluster: { cni: 'flannel' },
    machines: [{ ...machine, disk: { serial: 'cp-1-disk-0' }, bmc: { address: '127.0.0.1', ...bmc } }],
    flux: {
      manifest: resolve('simulator/flux-install.yaml'),
      source: { kind: 'OCIRepository', url: 'oci://registry.example/hall', tag: 'v1' },
    },
  };
  await writeFile(join(folder, 'rack.yaml'), stringify(rackFile));
  await writeFile(join(folder, 'ipmitool'), ipmitool(folder), { mode: 0o755 });
  await writeFile(join(folder, 'console'), '');
  const login = [`RACKWRIGHT_BMC_USER=${bmcLogin.user}`, `RACKWRIGHT_BMC_PASSWORD=${bmcLogin.password}`];
  const operator = ['-i', '-C', folder, `HOME=${folder}`, `PATH=${folder}:${process.env['PATH']}`, ...login];
  const command = [...operator, 'RACKWRIGHT_TIMEOUT=1m', process.execPath, resolve('dist/bin/rackwright.js')];
  return {
    folder,
    network,
    rackwright: (...words: readonly string[]) => network.start('env', [...command, ...words, '-o', 'json']),
    /** Resolves when the BMC is listening. */
    startBoard: async (program: string, args: readonly string[]) => {
      const board = network.start(program, args);
      const listens = network.start('sh', ['-c', `until ss -Hlntu sport ${bmc.port} | grep .; do sleep 0.2; done`]);
      await listens.until(`${program} listens`, (printed) => printed || undefined);
      return { close: () => board.stop() };
    },
  };
}

/** The first defined result of `find` over a command's events. */
export const firstOf = <T>(command: RunningProgram, what: string, find: (event: StampedEvent) => T | undefined) =>
  command.until(what, (printed) =>
    (printed.match(/^\{.*\}\n/gm) ?? [])
      .map((line) => find(JSON.parse(line) as StampedEvent))
      .find((found) => found !== undefined),
  );
