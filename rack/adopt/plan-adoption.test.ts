import { beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { supportedTalosMinors } from '../../core/rack-spec/rack-spec.ts';
import {
  createSecrets,
  renderDesiredConfig,
  renderMachineConfig,
  schematicId,
  type TalosSecrets,
} from '../../talos/index.ts';
import { applyPatches } from '../../talos/patch/apply-patches.ts';
import { trueRandom } from '../../talos/testing/true-random.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { parseRackFile } from '../file/parse-rack-file.ts';
import { adoptionWarnings } from './adoption-warnings.ts';
import { diskOf, liveMachine, macOf } from './live-machine.fixture.ts';
import { planAdoption } from './plan-adoption.ts';
import type { LiveMachine, Survey, UnreadMachine } from './survey.ts';

let secrets: TalosSecrets;
beforeAll(async () => {
  secrets = await createSecrets({ clock: new VirtualClock(), random: trueRandom });
});

const addresses = { 'cp-1': '10.0.0.11', 'cp-2': '10.0.0.12', 'cp-3': '10.0.0.13', 'w-1': '10.0.0.21' };

interface Changes {
  readonly version?: string;
  readonly patch?: string;
  readonly edit?: (config: string) => string;
  readonly observed?: Parameters<typeof liveMachine>[1];
}

/** A machine with a config that Rackwright generated, and that was then changed by hand. */
function running(
  name: keyof typeof addresses,
  { version = 'v1.13.9', patch, edit = String, observed }: Changes = {},
): LiveMachine {
  const machines = Object.entries(addresses).map(([one, address]) => ({
    name: one,
    role: one.startsWith('cp') ? 'controlplane' : 'worker',
    address,
    mac: macOf(address),
    disk: { serial: 'any' },
  }));
  const network = { subnet: '10.0.0.0/24', gateway: '10.0.0.1', vip: '10.0.0.10' };
  const file = {
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name: 'lab',
    talos: { version },
    kubernetes: { version: 'v1.34.1' },
    network,
    machines,
  };
  const { spec } = parseRackFile('rack.yaml', JSON.stringify(file));
  const machine = spec.machines.find((one) => one.name === name)!;
  const generated = renderMachineConfig({ spec, machine, secrets, installDisk: diskOf(machine.address), link: 'eth0' });
  const config =
    patch === undefined ? generated : applyPatches(generated, { all: [{ file: '', text: patch }] }, 'v1.13');
  return liveMachine({ ...machine, config: edit(config) }, { version, ...observed });
}

const adopt = (machines: Survey['machines'], unread: readonly UnreadMachine[] = []) =>
  planAdoption({ machines, unread }, 'lab', trueRandom);

it.each(supportedTalosMinors)(
  'reproduces the layout of Talos %s, with one endpoint, VIP and gateway',
  async (minor) => {
    const version = `${minor}.5`;
    const { spec, secrets: found } = await adopt([running('cp-1', { version }), running('w-1', { version })]);
    expect(found).toEqual(secrets);
    expect(spec).toMatchObject({
      talos: { version },
      network: { subnet: '10.0.0.0/24', gateway: '10.0.0.1', vip: '10.0.0.10' },
    });
    expect([spec.network.endpoint, spec.flux]).toEqual([undefined, undefined]);
  },
);

it('takes the newest of mixed versions and layouts, and warns of the others', async () => {
  const older = running('w-1', {
    version: 'v1.11.6',
    edit: (config) => config.replace('kubelet:v1.34.1', 'kubelet:v1.33.9'),
  });
  const machines = [running('cp-1', { version: 'v1.12.10' }), running('cp-2', { version: 'v1.12.9' }), older] as const;
  const { spec } = await adopt(machines);
  expect([spec.talos.version, spec.kubernetes.version]).toEqual(['v1.12.10', 'v1.34.1']);
  const survey = { machines, unread: [], skipped: [], kubernetes: { nodes: [], workloads: [] } };
  expect(adoptionWarnings(survey, spec, ['tuppr'])).toMatchObject([
    { kind: 'node-manager' },
    { kind: 'even-control-planes' },
    { kind: 'mixed-versions', machines: ['cp-2', 'w-1'] },
  ]);
});

it('puts each setting at the highest level that shares it', async () => {
  const patch = (sysctls: string) => ({ patch: `machine: { sysctls: { all: '1', ${sysctls} } }` });
  const { patches } = await adopt([
    running('cp-1', patch("role: '1', own: '1'")),
    running('cp-2', patch("role: '1'")),
    running('w-1', patch('')),
  ]);
  const sysctls = ['all', 'controlplane', 'machines/cp-1'].map(
    (name) =>
      (parse(patches.get(`patches/${name}.yaml`)!.split('---')[0]!) as { machine: { sysctls: object } }).machine
        .sysctls,
  );
  expect(sysctls).toEqual([{ all: '1' }, { role: '1' }, { own: '1' }]);
});

it('keeps the address and the control plane settings of a single node away from machines that are added', async () => {
  const { patches } = await adopt([running('cp-1')]);
  expect(patches.get('patches/all.yaml')).not.toMatch(/10\.0\.0\.11|etcd|apiServer|VIP/);
  expect(patches.get('patches/controlplane.yaml')).not.toContain('10.0.0.11');
  expect(patches.get('patches/machines/cp-1.yaml')).toContain('10.0.0.11/24');
});

it('describes an endpoint without a port and a name that is no DNS label', async () => {
  const edit = (config: string) =>
    config
      .replace('https://10.0.0.10:6443', 'https://api.example.com')
      .replace('clusterName: lab', 'clusterName: My Lab');
  expect((await adopt([running('cp-1', { edit })])).spec.network).toMatchObject({
    endpoint: 'https://api.example.com:443',
    vip: '10.0.0.10',
  });
});

it('lets an image in a private registry follow kubernetes.version', async () => {
  const machine = running('cp-1', {
    edit: (config) => config.replace('ghcr.io/siderolabs/kubelet', 'mirror.example:5000/kubelet'),
  });
  const { spec } = await adopt([machine]);
  const request = {
    spec: { ...spec, kubernetes: { version: 'v1.35.0' } },
    machine: spec.machines[0]!,
    secrets,
    link: 'eth0',
  };
  expect(renderDesiredConfig(machine.config, request, trueRandom).images['kubelet']).toBe(
    'mirror.example:5000/kubelet:v1.35.0',
  );
});

it('keeps and encrypts an older encryption key of etcd', async () => {
  const key = Buffer.alloc(32, 7).toString('base64');
  const { patches, variables } = await adopt([
    running('cp-1', { patch: `cluster: { aescbcEncryptionSecret: "${key}" }` }),
  ]);
  expect([...patches.values()].join()).not.toContain(key);
  expect(variables).toContain(key);
});

it('takes each image from what runs', async () => {
  const schematic = { customization: { systemExtensions: { officialExtensions: ['siderolabs/drbd'] } } };
  const id = schematicId(schematic);
  const observed = { image: { schematic: id, extensions: ['drbd'] } };
  const from = (name: keyof typeof addresses) => ({
    ...running(name, { observed }),
    schematicText: JSON.stringify(schematic),
  });
  const { spec } = await adopt([from('cp-1'), from('cp-2'), { ...from('cp-3'), platform: 'nocloud' }, running('w-1')]);
  expect([spec.talos.schematic, ...spec.machines.slice(2).map(({ talos }) => talos)]).toEqual([
    schematic,
    { installer: `factory.talos.dev/nocloud-installer/${id}` },
    { installer: 'ghcr.io/siderolabs/installer' },
  ]);
});

it('lists an unreachable machine, and never renders a config to change it', async () => {
  const { spec } = await adopt(
    [running('cp-1')],
    [{ name: 'w-1', role: 'worker', addresses: ['10.0.7.21'], reason: 'off' }],
  );
  const request = { spec, machine: spec.machines[1]!, secrets, link: 'eth0' };
  expect(() => renderDesiredConfig(running('w-1').config, request, trueRandom)).toThrow(
    expect.objectContaining({ code: 'talos/machine-unread' }),
  );
});

it.each([
  ['rack/config-pending', 'cp-2', () => ({ ...running('cp-2'), hasPendingConfig: true })],
  [
    'rack/secrets-disagree',
    'trustdToken',
    () => running('cp-2', { patch: 'machine: { token: abcdef.0123456789abcdef }' }),
  ],
  [
    'rack/config-not-reproducible',
    'machine.token',
    () => running('w-1', { patch: 'machine: { token: abcdef.0123456789abcdef }' }),
  ],
  [
    'rack/config-not-reproducible',
    'futureField',
    () => running('w-1', { edit: (config) => config.replace('machine:\n', 'machine:\n  futureField: 1\n') }),
  ],
])('refuses with %s and names %s', async (code, name, other) => {
  await expect(adopt([running('cp-1'), other()])).rejects.toMatchObject({
    code,
    message: expect.stringContaining(name) as string,
  });
});
