import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { FakeUpstream } from '../../fakes/fake-upstream.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import { realPulls } from '../harness/real-pulls.ts';
import { startTestRack, type TestRack } from '../harness/start-test-rack.ts';
import { etcdMemberNames } from '../harness/with-installed-cluster.ts';
import { allWipes } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1, talosVersion: 'v1.13.3' };
const withSpare = { ...size, controlPlanes: 4 };
const laptop = 'http://127.0.0.1:5050/v2';

interface RackText {
  machines: { name: string; address: string }[];
  flux: { manifest: string };
}

it('installs, upgrades, replaces a control plane and restores etcd with only bundles and its own registries', async () => {
  const opened = new AsyncDisposableStack();
  onTestFinished(() => opened.disposeAsync());
  const upstream = new FakeUpstream();
  const pulls = opened.use(realPulls(() => testRack.clock));
  let spare: object | undefined;
  const testRack: TestRack = await startTestRack({
    number: 150,
    speed: 60,
    change: (scenario) => ({ ...resizeScenario(scenario, withSpare), pulls }),
    changeFile(text) {
      spare = (parse(resizeRackFile(text, withSpare)) as RackText).machines.find(({ name }) => name === 'cp-4');
      const file = parse(resizeRackFile(text, size)) as RackText;
      const source = { charts: 'oci://127.150.0.5:5000/charts', insecure: true };
      const platform = { profile: 'none', with: ['cert-manager', 'metrics-server'], source };
      return stringify({
        ...file,
        registries: undefined,
        cluster: { cni: 'flannel' },
        flux: { manifest: file.flux.manifest },
        platform,
      });
    },
  });
  opened.defer(() => testRack.close());
  const { rack, folder } = testRack;
  await rack.machine('cp-4').powerOff();
  await upstream.writeLayout(join(folder, 'image'));

  /** The upstream registry exists only while a bundle is created. */
  const create = async (...args: string[]) => {
    const listed = await testRack.run(['bundle', 'list', '-o', 'json'], { isPlain: true });
    await writeFile(
      join(folder, 'rackwright.lock'),
      await upstream.lockFor((JSON.parse(listed.out) as { items: [] }).items),
    );
    const online = await nodeNetwork.serveHttp({ address: '127.150.0.5', port: 5000 }, upstream.answer);
    const flags = ['--mirror', 'http://127.150.0.5:5000', '--image', 'image'];
    const created = await testRack.run(['bundle', 'create', ...args, ...flags], { isPlain: true });
    await online.close();
    expectExit(created, 0);
  };
  /** What the nodes pulled since the last call. Whatever a node asked for, it must have got in the end. */
  const takePulls = async () => {
    await testRack.clock.sleep(minutes(2));
    const taken = pulls.log.splice(0);
    const isServed = (one: (typeof taken)[number]) =>
      taken.some(
        ({ machine, reference, from }) => machine === one.machine && reference === one.reference && from !== undefined,
      );
    expect(taken.filter((one) => one.leftRack || !isServed(one))).toEqual([]);
    return taken.filter(({ from }) => from !== undefined);
  };
  const catalogOf = async (address: string) => (await fetch(`http://${address}:5050/rack/v1/catalog`)).text();

  await create('first.bundle');
  const whole = await readFile(join(folder, 'first.bundle'));
  await writeFile(join(folder, 'cut.bundle'), whole.subarray(0, -4000));
  expectExit(await testRack.up(['--yes', '--bundle', 'cut.bundle']), 3, 'installer/bundle-corrupt');
  await testRack.changeFile((text) => text.replace('v1.34.1', 'v1.34.2'));
  const lacking = await testRack.up(['--yes', '--bundle', 'first.bundle']);
  expectExit(lacking, 3, 'installer/bundle-incomplete');
  expect(faultsOf(lacking)[0]?.title).toContain('ghcr.io/siderolabs/kubelet:v1.34.2');
  expect(allWipes(testRack)).toBe(0);
  await testRack.changeFile((text) => text.replace('v1.34.2', 'v1.34.1'));

  // The site gets the rack file and the bundle, and nothing else.
  for (const name of ['talos.efi', 'rackwright.lock', '.cache']) await rm(join(folder, name), { recursive: true });
  expectExit(await testRack.up(['--yes', '--confirm', 'demo', '--bundle', 'first.bundle']), 0);
  expect(parse((await testRack.file('rack.yaml')).text)).toMatchObject({ airGap: { address: '127.0.0.1' } });
  expect((await takePulls()).map(({ reference }) => reference)).toEqual(
    expect.arrayContaining([
      'ghcr.io/siderolabs/installer:v1.13.3',
      'ghcr.io/siderolabs/flannel:v0.28.4',
      'registry.k8s.io/etcd:v3.6.11',
      'registry.k8s.io/kube-scheduler:v1.34.1',
      'rackwright.invalid/rackwright:registry-v1',
      expect.stringContaining('/source-controller:'),
      expect.stringContaining('/cert-manager-webhook:'),
      expect.stringContaining('oci://127.150.0.10:5050/charts/cert-manager:'),
    ]),
  );
  expectExit(await testRack.run(['diff'], { isPlain: true }), 0);

  await testRack.changeFile((text) => text.replace('v1.13.3', 'v1.13.9'));
  const refused = await testRack.run(['upgrade', '--yes']);
  expectExit(refused, 3, 'installer/bundle-incomplete');
  expect(refused.events.filter(({ type }) => type === 'step.started')).toEqual([]);
  await create('next.bundle', '--since', 'first.bundle');
  expect((await readFile(join(folder, 'next.bundle'))).length).toBeLessThan(whole.length / 2);
  expectExit(await testRack.run(['upgrade', '--yes', '--bundle', 'next.bundle']), 0);
  const upgraded = await takePulls();
  expect(upgraded.map(({ reference }) => reference)).toContain('registry.k8s.io/etcd:v3.6.12');

  expect(await catalogOf('127.150.0.11')).toContain('installer:v1.13.3');
  expectExit(await testRack.run(['bundle', 'prune', '--yes']), 0);
  expect(await catalogOf('127.150.0.13')).not.toContain('installer:v1.13.3');

  await rack.machine('cp-2').powerOff();
  await testRack.changeFile((text) => {
    const file = parse(text) as RackText;
    const machines = file.machines.map((one) =>
      one.name === 'cp-2' ? { ...spare, name: 'cp-2', address: one.address } : one,
    );
    return stringify({ ...file, machines });
  });
  rack.machine('cp-4').powerOn();
  expectExit(await testRack.run(['node', 'replace', 'cp-2', '--yes', '--confirm', 'cp-2']), 0);
  expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
  const replaced = (await takePulls()).filter(({ machine }) => machine === 'cp-4');
  expect(replaced.map(({ reference }) => reference)).toContain('ghcr.io/siderolabs/installer:v1.13.9');
  expect(replaced.filter(({ from }) => from === laptop)).toEqual([]);
  expect(await catalogOf('127.150.0.12')).toBe(await catalogOf('127.150.0.11'));

  // Flux's source is pushed to the rack in the same way.
  const withSource = (await testRack.file('rack.yaml')).text;
  await testRack.changeFile((text) =>
    text.replace('flux:\n', 'flux:\n  source: { kind: OCIRepository, url: oci://rack/fleet, tag: main }\n'),
  );
  await mkdir(join(folder, 'own'));
  await writeFile(join(folder, 'own/kustomization.yaml'), 'resources:\n  - platform\n');
  expect(await testRack.run(['platform', 'push', '--from', 'own'], { isPlain: true })).toMatchObject({ exitCode: 0 });
  expect((await fetch('http://127.150.0.12:5050/v2/flux/source/manifests/main')).status).toBe(200);
  expect(await testRack.run(['platform', 'push'], { isPlain: true })).toMatchObject({ exitCode: 3 });
  await testRack.changeFile(() => withSource);

  // A restore wipes the partition that holds the registries.
  expect(await testRack.run(['backup', 'etcd'], { isPlain: true })).toMatchObject({ exitCode: 0 });
  for (const name of ['cp-3', 'cp-4']) await rack.machine(name).powerOff();
  await testRack.clock.sleep(minutes(3));
  const recover = ['recover', '--yes', '--confirm', 'demo'];
  expectExit(await testRack.run(recover), 3, 'installer/bundle-required');
  expectExit(await testRack.run([...recover, '--bundle', 'next.bundle']), 3, 'installer/bundle-incomplete');
  expectExit(await testRack.run([...recover, '--bundle', 'first.bundle', '--bundle', 'next.bundle']), 0);
  expect(await catalogOf('127.150.0.11')).toContain('installer:v1.13.9');
  expect(pulls.log.filter(({ leftRack }) => leftRack)).toEqual([]);
});
