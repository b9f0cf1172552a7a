import { expect, it } from 'vitest';
import { renderMachineConfig } from '../../talos/index.ts';
import { exampleDisk, exampleRequest } from '../../talos/testing/example-request.ts';
import { resolveDisk } from '../machines/matching/resolve-disk.ts';
import { loadFromMemory, refusalOf, smallRack, worker } from './memory-rack.fixture.ts';
import { renderConfigs } from './render-configs.ts';

const network = (keys: string, text = smallRack) => text.replace('gateway: 10.0.0.1, vip: 10.0.0.10', keys);
const configOf = async (text: string, name = 'cp-1') => renderConfigs((await loadFromMemory(text)).spec, name)[0]?.text;
const routed = 'gateway: 10.0.0.1, vip: 10.0.0.10, subnets: [{ subnet: 10.1.0.0/25, gateway: 10.1.0.1 }]';

it('renders an endpoint without a VIP, and puts its name in the certificate', async () => {
  const config = await configOf(network('endpoint: "https://api.example"'));
  expect(config).toMatch(/endpoint: https:\/\/api\.example:443[^]*certSANs:\n +- api\.example\n/);
  expect(config).not.toContain('VIP');
});

it("gives a machine its own subnet's prefix length, gateway and node IP range", async () => {
  const config = await configOf(network(routed, smallRack + worker.replace('10.0.0.12', '10.1.0.12')), 'w-1');
  expect(config).toMatch(/- 10\.1\.0\.0\/25[^]*address: 10\.1\.0\.12\/25[^]*gateway: 10\.1\.0\.1\n/);
});

it('reaches a gateway outside the subnet through an on-link route', async () => {
  expect(await configOf(network('gateway: 192.0.2.1, vip: 10.0.0.10'))).toContain(
    '- destination: 192.0.2.1/32\n  - gateway: 192.0.2.1\n',
  );
});

it('moves the address and the VIP to a bridge', async () => {
  expect(await configOf(`${smallRack}    network: { bridge: { name: br0 } }\n`)).toMatch(
    /kind: BridgeConfig\nname: br0\nup: true\naddresses:[^]*link: br0/,
  );
});

it.each([
  [network(routed).replace('10.0.0.11', '10.1.0.11'), 'network.vip'],
  [network('gateway: 10.0.0.1'), 'network.vip'],
  [`${smallRack}cluster: { podSubnet6: 'fd00:1::/56', serviceSubnet6: 'fd00:2::/112' }\n`, 'machines[0].address6'],
  [`${smallRack}    architecture: arm64\n`, 'machines[0].architecture'],
  [`${smallRack}    encryption: { tpm: true }\n`, 'machines[0].encryption.tpm'],
  [`${smallRack}    encryption: { passphrase: literal }\n`, 'machines[0].encryption.passphrase'],
])('refuses case %# at its key', async (text, path) => {
  expect((await refusalOf(text)).places).toMatchObject([{ path }]);
});

it('installs to a disk without serial or WWID only if it is selected by its slot', () => {
  const { serial: _, wwid: __, ...rest } = exampleDisk;
  const disk = { ...rest, slot: 'pci-0000:00:04.0' };
  expect(resolveDisk({ transport: 'nvme' }, [disk]).kind).toBe('nameless');
  expect(resolveDisk({ slot: disk.slot }, [disk])).toMatchObject({
    id: 'slot pci-0000:00:04.0 with 480000000000 bytes',
  });
  expect(renderMachineConfig({ ...exampleRequest('worker'), installDisk: disk })).toContain(
    'disk: /dev/disk/by-path/pci-0000:00:04.0\n',
  );
});
