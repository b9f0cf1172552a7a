import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { runCommand } from '../firmware/run-command.ts';
import { hangLimit } from '../runner/hang-limit.ts';
import { AcceptanceRack } from './acceptance-rack.ts';
import { readSettings } from './settings.ts';
import { foreignPassword, foreignTalosconfig, setUpWithTalosctl } from './talosctl-cluster.ts';
import { controlPlane, foreignMachine, gateway, type Machine, rackName, registryPort, worker } from './topology.ts';

const settings = readSettings(process.env);
const { fromVersion, toVersion, hasKvm } = settings;
const rack = new AcceptanceRack(settings);

const unattended = ['--yes', '--outage', 'the test rack has one control plane'];
const smallMachine = hasKvm ? [] : ['--override', 'cpu=the emulated machine has one core'];
const sysctls = { 'fs.inotify.max_user_watches': '123456' };

/** Each stage starts from the cluster that the one before it left, except `adopt`, which has its own. */
const stages: readonly (readonly [name: string, title: string, run: () => Promise<void>])[] = [
  ['up', 'boots an empty machine by PXE, installs it and hands the cluster to Flux', up],
  ['status', 'reports a healthy cluster that matches the rack file', status],
  ['upgrade', 'boots the newer Talos and uncordons the node', upgrade],
  ['rollback', 'boots the older Talos again', rollback],
  ['config', 'applies a sysctl without a reboot', config],
  ['backup', 'saves an etcd snapshot that can be read back', backup],
  ['restore', 'brings back the backed-up objects after etcd lost its data', restore],
  ['add', 'installs a worker that joins the cluster', add],
  ['reset', 'refuses the only control plane, and wipes the worker', reset],
  ['adopt', 'takes over a cluster that talosctl set up, and changes nothing', adopt],
  ['bundle', 'installs a new cluster from a bundle, which then pulls from its own registry', bundle],
  ['bundle-upgrade', 'upgrades it from a differential bundle', bundleUpgrade],
];

const selected = settings.stages ?? stages.map(([name]) => name);
const unknown = selected.filter((name) => !stages.some(([known]) => known === name));
if (unknown.length > 0) throw new Error(`Unknown stage ${unknown.join(', ')}; see docs/acceptance.md.`);

beforeAll(async () => {
  await rack.open();
  if (selected.includes('adopt') && rack.hasDisk(foreignMachine))
    throw new Error(`Stage adopt has already run in ${settings.directory}.`);
  if (selected[0] === 'adopt' || selected[0] === 'bundle') return;
  if (selected.includes('up')) {
    if (rack.hasDisk(controlPlane)) throw new Error(`Stage up needs an empty directory, not ${settings.directory}.`);
    return;
  }
  if (!rack.hasDisk(controlPlane)) throw new Error(`${settings.directory} has no cluster: run stage up first.`);
  const machines = selected.includes('reset') && !selected.includes('add') ? [controlPlane, worker] : [controlPlane];
  for (const machine of machines) await rack.powerOn(machine);
  for (const machine of machines) await eventually(() => expectReady(machine));
});

afterAll(() => rack.close());

describe(`Talos ${fromVersion} in QEMU ${hasKvm ? 'with' : 'without'} KVM`, () => {
  let hasFailed = false;
  for (const [name, title, run] of stages.filter(([stage]) => selected.includes(stage))) {
    it(`${name} ${title}`, async ({ skip }) => {
      skip(hasFailed, 'an earlier stage failed');
      hasFailed = true;
      await run();
      hasFailed = false;
    });
  }
});

async function up(): Promise<void> {
  await rack.writeRackFile();
  await rack.powerOn(controlPlane);
  await expectExit(0, 'up', '--yes', ...smallMachine);
  await expectRunning(controlPlane, fromVersion);
  expect(await rack.talosctl(controlPlane, 'etcd', 'members')).toContain(controlPlane.name);
  expect(await configMaps()).toContain('from-flux');
}

async function status(): Promise<void> {
  await expectExit(0, 'status');
  await expectExit(0, 'diff');
}

async function upgrade(): Promise<void> {
  await rack.writeRackFile({ talosVersion: toVersion });
  await expectExit(0, 'upgrade', '--only', 'os', ...unattended);
  await expectRunning(controlPlane, toVersion);
  await expectExit(0, 'upgrade', '--only', 'os', '--dry-run');
}

async function rollback(): Promise<void> {
  await expectExit(0, 'rollback', controlPlane.name, ...unattended);
  await expectRunning(controlPlane, fromVersion);
  await rack.writeRackFile();
}

async function config(): Promise<void> {
  const read = (path: string): Promise<string> => rack.talosctl(controlPlane, 'read', `/proc/sys/${path}`);
  const bootId = await read('kernel/random/boot_id');
  expect(await read('fs/inotify/max_user_watches')).not.toBe('123456');
  await rack.writeRackFile({ sysctls });
  await expectExit(2, 'diff');
  await expectExit(0, 'upgrade', '--only', 'config', '--yes');
  expect(await read('fs/inotify/max_user_watches')).toBe('123456');
  expect(await read('kernel/random/boot_id')).toBe(bootId);
  await expectExit(0, 'diff');
}

async function backup(): Promise<void> {
  await rack.kubectl('create', 'configmap', 'before-backup');
  await expectExit(0, 'backup', 'etcd');
  await expectExit(0, 'backup', 'list');
}

async function restore(): Promise<void> {
  await rack.kubectl('create', 'configmap', 'after-backup');
  const wipe = ['--system-labels-to-wipe=EPHEMERAL', '--graceful=false', '--reboot', '--wait=false'];
  await rack.talosctl(controlPlane, 'reset', ...wipe);
  await eventually(async () => {
    expect(await rack.talosctl(controlPlane, 'service', 'etcd')).toMatch(/^STATE\s+Preparing/m);
  });
  await expectExit(0, 'recover', '--yes', '--confirm', rackName);
  const restored = await configMaps();
  expect(restored).toContain('before-backup');
  expect(restored).not.toContain('after-backup');
  await eventually(() => expectRunning(controlPlane, fromVersion));
}

async function add(): Promise<void> {
  await rack.writeRackFile({ sysctls, machines: [controlPlane, worker] });
  await rack.powerOn(worker);
  await expectExit(0, 'node', 'add', '--yes');
  await expectRunning(worker, fromVersion);
}

async function reset(): Promise<void> {
  await expectExit(3, 'reset', controlPlane.name, '--yes', '--confirm', controlPlane.name);
  await expectRunning(controlPlane, fromVersion);
  await expectExit(0, 'reset', worker.name, '--yes', '--confirm', worker.name);
  expect(await rack.kubectl('get', 'nodes', '--output=name')).toBe(`node/${controlPlane.name}`);
  // Only maintenance mode answers a client without a certificate.
  const volumes = await rack.talosctl(worker, 'get', 'discoveredvolumes', '--insecure');
  expect(volumes).toContain('nvme0n1');
  expect(volumes).not.toMatch(/EFI|META|STATE|EPHEMERAL/);
}

async function adopt(): Promise<void> {
  for (const machine of [controlPlane, worker]) await rack.powerOff(machine);
  await rack.writeRackFile({ machines: [foreignMachine] });
  // It takes the place of the ISO and of the site's DHCP server.
  const bootServer = rack.serve();
  await setUpWithTalosctl(rack, settings, eventually);
  const access = ['--talosconfig', foreignTalosconfig];
  const get = (...args: readonly string[]) => rack.talosctl(foreignMachine, 'get', ...args, '--output=yaml', ...access);
  await eventually(async () => {
    expect(parse(await get('machinestatus'))).toMatchObject({ spec: { stage: 'running', status: { ready: true } } });
  });
  const before = await get('machineconfig', 'v1alpha1');
  await expectExit(0, 'adopt', 'adopted/rack.yaml', '--endpoints', foreignMachine.address, ...access);
  await expectExit(0, 'diff', 'adopted/rack.yaml');
  await expectExit(0, 'status', 'adopted/rack.yaml');
  await expectExit(0, 'upgrade', 'adopted/rack.yaml', '--dry-run');
  // The resource has a version, which any apply would raise.
  expect(await get('machineconfig', 'v1alpha1')).toBe(before);
  await expect(rack.output(['grep', '--recursive', foreignPassword, 'adopted'])).rejects.toThrow('exit code 1');
  await rack.powerOff(foreignMachine);
  await bootServer.stop();
}

async function bundle(): Promise<void> {
  await rack.erase();
  // Rackwright's image is built from the bundled program.
  await runCommand(process.execPath, ['packaging/build-npm-files.ts']);
  const mirror = `--mirror=http://${gateway}:${registryPort}`;
  await rack.writeRackFile({ isAirGapped: true });
  await expectExit(0, 'bundle', 'create', 'first.bundle', mirror);
  await expectExit(0, 'bundle', 'create', 'next.bundle', mirror, '--since=first.bundle', `--talos=${toVersion}`);
  await rack.disconnect();
  await rack.powerOn(controlPlane);
  await expectExit(0, 'up', '--yes', '--bundle', 'first.bundle', ...smallMachine);
  await expectRunning(controlPlane, fromVersion);
  expect(await configMaps()).toContain('from-flux');
  expect(await rack.talosctl(controlPlane, 'dmesg')).toMatch(new RegExp(`adjusting time .* via ${gateway},`));
  await expectExit(0, 'diff');
  // The machine has not pulled this image into this namespace, and no command serves the bundle any more.
  await rack.talosctl(controlPlane, 'image', 'pull', '--namespace=system', 'rackwright.invalid/rackwright:registry-v1');
}

async function bundleUpgrade(): Promise<void> {
  await rack.disconnect();
  await rack.writeRackFile({ isAirGapped: true, talosVersion: toVersion });
  await expectExit(3, 'upgrade', '--only', 'os', ...unattended);
  await expectExit(0, 'upgrade', '--only', 'os', '--bundle', 'next.bundle', ...unattended);
  await expectRunning(controlPlane, toVersion);
  await expectExit(0, 'upgrade', '--only', 'os', '--dry-run');
}

async function expectExit(expected: number, ...args: readonly string[]): Promise<void> {
  const { exitCode, stdout, stderr } = await rack.rackwright(...args);
  expect(exitCode, `rackwright ${args.join(' ')}\n${`${stdout}${stderr}`.slice(-3000)}`).toBe(expected);
}

/** Talos and Kubernetes both report this version, and the node is Ready and not cordoned. */
async function expectRunning(machine: Machine, version: string): Promise<void> {
  expect(await resource(machine, 'version')).toMatchObject({ spec: { version } });
  const node = await expectNodeReady(machine);
  expect(node).toMatchObject({ status: { nodeInfo: { osImage: `Talos (${version})` } } });
  expect(node).not.toHaveProperty('spec.unschedulable');
}

async function expectReady(machine: Machine): Promise<void> {
  expect(await resource(machine, 'machinestatus')).toMatchObject({
    spec: { stage: 'running', status: { ready: true } },
  });
  await expectNodeReady(machine);
}

async function expectNodeReady({ name }: Machine): Promise<unknown> {
  const node: unknown = JSON.parse(await rack.kubectl('get', 'node', name, '--output=json'));
  expect(node).toHaveProperty(
    'status.conditions',
    expect.arrayContaining([expect.objectContaining({ type: 'Ready', status: 'True' })]),
  );
  return node;
}

async function resource(machine: Machine, type: string): Promise<unknown> {
  return parse(await rack.talosctl(machine, 'get', type, '--output=yaml'));
}

async function configMaps(): Promise<readonly string[]> {
  return (await rack.kubectl('get', 'configmaps', '--output=jsonpath={.items[*].metadata.name}')).split(' ');
}

function eventually(check: () => Promise<unknown>): Promise<unknown> {
  return vi.waitFor(check, { timeout: hangLimit * 2, interval: 10_000 });
}
