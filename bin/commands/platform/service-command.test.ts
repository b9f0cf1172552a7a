import { beforeEach, describe, expect, it } from 'vitest';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const rackFile = `
apiVersion: rackwright.dev/v1alpha1
kind: Rack
name: lab
talos: { version: v1.13.9, schematic: { customization: { systemExtensions: { officialExtensions: [siderolabs/drbd] } } } }
kubernetes: { version: v1.34.1 }
network: { interface: eth1, subnet: 10.0.0.0/24, vip: 10.0.0.10 }
cluster: { cni: none, scheduleOnControlPlanes: true }
boot: { uki: { amd64: a.efi } }
machines:
  - { name: cp-1, role: controlplane, mac: '52:54:00:00:00:01', address: 10.0.0.11, disk: { serial: S1 } }
  - { name: w-1, role: worker, mac: '52:54:00:00:00:02', address: 10.0.0.12, disk: { serial: S2 } }
flux: { manifest: install.yaml, source: { kind: GitRepository, url: 'https://git.example/fleet', branch: main, path: ./lab } }
platform: { profile: minimal, with: [postgres-operator, redis-operator] }
`;

describe('rackwright service new', () => {
  let world: CliWorld;
  const run = async (line: string) => {
    Object.assign(world.said, { out: '', err: '' });
    return runCli(line.split(' '), world);
  };
  const newTenant = () => run('tenant new shop --cpu 8 --memory 32Gi --out fleet/lab');
  const written = () => [...world.files.contents.keys()].filter((path) => path.startsWith('/work/fleet/')).toSorted();

  beforeEach(async () => {
    world = new CliWorld();
    await world.files.writeAtomically('/work/rack.yaml', rackFile, 0o644);
  });

  it('writes a folder that Flux discovers, and prints how to reach the service', async () => {
    expect(await newTenant()).toBe(0);
    expect(await run('service new postgres orders --tenant shop --set size=20Gi --out fleet/lab')).toBe(0);
    expect(world.said.out).toContain('postgres-orders-rw:5432');
    const folder = '/work/fleet/lab/tenants/shop/postgres-orders';
    expect(written().filter((path) => path.startsWith(folder))).toEqual([
      `${folder}/flux.yaml`,
      `${folder}/kustomization.yaml`,
      `${folder}/objects/objects.yaml`,
    ]);
    expect(await world.files.readText(`${folder}/flux.yaml`)).toContain(
      'path: ./lab/tenants/shop/postgres-orders/objects\n',
    );
    expect(await world.files.readText(`${folder}/objects/objects.yaml`)).toContain('size: 20Gi\n');
  });

  it('warns that a single Sentinel blocks drains', async () => {
    await newTenant();
    expect(await run('service new redis cache --tenant shop --out fleet/lab')).toBe(0);
    expect(world.said.out).toContain('PodDisruptionBudget');
  });

  it('never overwrites a file', async () => {
    await newTenant();
    await run('service new redis cache --tenant shop --out fleet/lab');
    const before = [...world.files.contents];
    expect(await run('service new redis cache --tenant shop --set size=9Gi --out fleet/lab')).toBe(4);
    expect(world.said.err).toContain('bin/order-there');
    expect([...world.files.contents]).toEqual(before);
  });

  it.each([
    ['postgres Orders', mentions('name:', 20)],
    [`postgres ${'a'.repeat(21)}`, mentions('name:', 20)],
    ['postgres ../../etc', mentions('name:', 20)],
    ['oracle orders', mentions('kind:', 'oracle', 'postgres, ')],
    ['postgres orders --set size=20', mentions('--set size:', '10Gi')],
    ['postgres orders --set size=0Gi --set cpu=lots', mentions('--set size:', '--set cpu:')],
    ['postgres orders --set replicas=3', mentions('--set replicas:', 1, 2)],
    ['postgres orders --set constructor=1', mentions('--set constructor:', 'replicas, ')],
    ['balancer web --set targets=web:80', mentions('platform.serviceAddresses:')],
    ['kafka events', mentions('platform:', 'kafka-operator', 'platform.with')],
  ])('refuses %s, names the invalid argument and writes nothing', async (what, words) => {
    await newTenant();
    const before = written();
    expect(await run(`service new ${what} --tenant shop --out fleet/lab`)).toBe(4);
    expect(world.said.err).toMatch(words);
    expect(written()).toEqual(before);
  });

  it('refuses a service for a tenant that is not in the repository', async () => {
    expect(await run('service new postgres orders --tenant shop --out fleet/lab')).toBe(4);
    expect(world.said.err).toContain('bin/tenant-missing');
    expect(written()).toEqual([]);
  });

  it('warns when the user’s kustomization.yaml does not list the folder', async () => {
    await world.files.writeAtomically('/work/fleet/lab/kustomization.yaml', 'resources:\n- platform\n', 0o644);
    await newTenant();
    expect(world.said.out).toMatch(mentions('kustomization.yaml', '- tenants/shop/tenant'));
  });

  it('lists the available services and what the others are missing', async () => {
    expect(await run('service list')).toBe(0);
    expect(world.said.out).toMatch(
      /^postgres +version=v18 replicas=2 size=10Gi volumes=local cpu=500m memory=1Gi( \w+=\S+)* +none/m,
    );
    expect(world.said.out).toMatch(/^balancer .* platform\.serviceAddresses/m);
    expect(world.said.out).toMatch(/^vm +disk=\? key=\? type=u1\.medium externalPorts=none +kubevirt-cdi/m);
  });
});
