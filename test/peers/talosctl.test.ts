import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { connectKube } from '../../cluster/index.ts';
import { defaultInstaller } from '../../simulator/api/image-store.ts';
import { type Lab, startLab } from '../../simulator/lab.fixture.ts';
import { renderTalosconfig } from '../../talos/index.ts';
import { hangLimit } from '../runner/hang-limit.ts';
import { buildGo } from './build-go.ts';

const run = promisify(execFile);
let program = '';
let folder = '';
let lab: Lab;

/** Runs a command against a node, and throws with its output if it fails. */
const runTalosctl = (name: string, ...argv: readonly string[]) =>
  run(program, [...argv, '--talosconfig', join(folder, 'talosconfig'), '-n', lab.address(name)], {
    env: { HOME: folder, PATH: '' },
  });
const talosctl = async (name: string, ...argv: readonly string[]) => (await runTalosctl(name, ...argv)).stdout;

beforeAll(async () => {
  program = await buildGo('talosctl');
  folder = await mkdtemp(join(tmpdir(), 'rackwright-talosctl-'));
  lab = await startLab({ net: 95, talosVersion: 'v1.13.8', controlPlanes: 1, workers: 1, cni: 'flannel' });
  const endpoints = [lab.address('cp-1')];
  await writeFile(join(folder, 'talosconfig'), renderTalosconfig({ cluster: 'lab', endpoints, keys: lab.keys }));
  lab.rack.powerOn();
  for (const name of ['cp-1', 'node-1']) await lab.install(name);
  await lab.eventually(() => talosctl('cp-1', 'bootstrap'));
  for (const name of ['cp-1', 'node-1']) {
    await lab.eventually(async () => expect(await talosctl(name, 'get', 'machinestatus')).toMatch(/running +true/));
  }
});
afterAll(async () => {
  await lab.close();
  await rm(folder, { recursive: true });
});

it.each<[string, RegExp]>([
  ['memory', /TOTAL +USED[^]*32000 +/],
  ['mounts', /\/dev\/nvme0n1p4 +\S+ +\S+ +\S+ +\S+ +\/var\n/],
  ['processes', /\/sbin\/init/],
  ['containers', /system +etcd +registry\.k8s\.io\/etcd:\S+ +\d+ +RUNNING/],
  ['stats', /system +kubelet +\d/],
  ['netstat --listening', /tcp +\d+ +\d+ +0\.0\.0\.0:50000 +0\.0\.0\.0:\* +LISTEN/],
  ['usage /var --depth 3', /57344 +lib\/etcd\n/],
  ['inspect dependencies', /block\.DisksController/],
  ['read /proc/version', /^Linux version/],
  ['get disks', /nvme0n1/],
  ['services', /etcd +Running +OK/],
  ['etcd status', /3\.6/],
])('talosctl %s prints the same as for a real machine', async (command, shown) => {
  expect(await talosctl('cp-1', ...command.split(' '))).toMatch(shown);
});

it('talosctl upgrade installs, drains, reboots and uncordons a node', async () => {
  const kube = connectKube(await talosctl('cp-1', 'kubeconfig', '-'));
  const metadata = { name: 'web', namespace: 'default' };
  await kube.apply({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: 'node-1' } });
  const { stderr } = await runTalosctl(
    'node-1',
    'upgrade',
    '--image',
    defaultInstaller('v1.13.9'),
    '--progress',
    'plain',
    '--timeout',
    `${hangLimit}ms`,
  );
  expect(stderr).toMatch(/cordoned[^]*evicted pod default\/web[^]*uncordoned/);
  expect(await talosctl('node-1', 'version', '--short')).toContain('v1.13.9');
  expect(await kube.get('v1', 'Pod', 'web', 'default')).toBeUndefined();
  expect((await kube.get('v1', 'Node', 'node-1'))?.['spec'] ?? {}).not.toHaveProperty('unschedulable');
  await kube.close();
});
