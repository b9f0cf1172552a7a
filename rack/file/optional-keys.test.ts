import { expect, it } from 'vitest';
import { loadFromMemory, refusalOf, smallRack, worker } from './memory-rack.fixture.ts';

const bare = smallRack.replaceAll(/^(boot|flux):.*\n|interface: eno1, /gm, '');
const minimal = `configBase: minimal\n${bare}`;
const twoControlPlanes = worker.replace('worker', 'controlplane');

it('needs no boot, flux or interface', async () => {
  expect((await loadFromMemory(bare)).spec).toMatchObject({ boot: { uki: {} } });
});

it('accepts an even number of control planes with a minimal base', async () => {
  expect((await loadFromMemory(minimal + twoControlPlanes)).spec.machines).toHaveLength(2);
});

it('warns of a key that a minimal base does not turn into a setting', async () => {
  const cluster = 'cluster: { cni: flannel, scheduleOnControlPlanes: true }';
  const { warnings } = await loadFromMemory(`${minimal}${cluster}\npatches: { all: [{ inline: { debug: false } }] }`);
  expect(warnings).toEqual([expect.stringContaining('cluster.scheduleOnControlPlanes')]);
});

it.each([
  ['flux', `${bare}platform: { profile: minimal }`],
  ['network.interface', `${bare}boot: { uki: { amd64: a.efi } }`],
  ['boot.uki', `${bare}boot: { dhcp: 'off' }`],
  ['machines', bare + twoControlPlanes],
  ['cluster.etcdSubnets', `${minimal}cluster: { etcdSubnets: [10.0.0.0/24] }`],
  ['machine.install.disk', `${minimal}patches: { all: [{ inline: { machine: { install: { disk: /dev/sda } } } }] }`],
  [
    'machine.network.hostname',
    `${minimal}patches: { all: [{ inline: { machine: { network: { hostname: other } } } }] }`,
  ],
  [
    'addresses',
    `${minimal}patches: { all: [{ inline: { machine: { network: { interfaces: [{ interface: eth0, addresses: [10.0.0.99/24] }] } } } }] }`,
  ],
])('refuses a problem at %s', async (path, text) => {
  const { code, places } = await refusalOf(text);
  expect([code, places[0]?.path]).toEqual(['installer/rack-file-invalid', expect.stringContaining(path)]);
});
