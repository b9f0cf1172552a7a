import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { startLinstorController } from '../../../simulator/linstor/start-linstor.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { RackScenario } from '../../../simulator/scenario.ts';
import { mentioning, mentions } from '../../fakes/mentions.ts';
import { expectExit, expectNoChanges } from '../harness/expect-exit.ts';
import { startTestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 1 };

/** Flux has no source, so everything present at the end was installed by `up`. */
function withPlatform(text: string): string {
  const file = parse(text) as { flux: { manifest: string } };
  const schematic = { customization: { systemExtensions: { officialExtensions: ['siderolabs/drbd'] } } };
  return stringify({
    ...file,
    // A nonexistent Image Factory, so that no image is requested from outside this computer.
    talos: { version: 'v1.13.9', factory: 'factory.invalid', schematic },
    flux: { manifest: file.flux.manifest },
    platform: {
      profile: 'minimal',
      serviceAddresses: ['127.77.0.200-127.77.0.210'],
      values: { 'cert-manager': 'values.yaml' },
    },
  });
}

describe('rackwright up with a platform and without a repository', () => {
  it.concurrent('creates pools on the data disks and verifies a test volume, even if it is killed on the way', () => {
    const storage: Readonly<Record<string, object>> = { 'node-1': [{ serial: 'S64GNE0T700211' }] };
    const withDisks = (text: string) => {
      const file = parse(text) as { machines: { name: string }[] };
      return stringify({ ...file, machines: file.machines.map((one) => ({ ...one, storage: storage[one.name] })) });
    };
    const options = {
      change: (scenario: RackScenario) => resizeScenario(scenario, size),
      changeFile: (text: string) =>
        withDisks(withPlatform(resizeRackFile(text, size))).replaceAll('127.77.', '127.227.'),
    };
    return withTestRack(227, options, async (testRack) => {
      await writeFile(join(testRack.folder, 'values.yaml'), '{}');
      let linstor: Promise<void> | undefined;
      const killed = await testRack.up(undefined, {
        onEvent(event, _interrupt, kill) {
          // The simulated Flux installs no charts.
          if (event.type === 'step.done' && event.step === 'flux/controllers')
            linstor = testRack.file('demo.kubeconfig').then(({ text }) => startLinstorController(text));
          if (event.type === 'step.started' && event.step === 'pool/node-1') kill();
        },
      });
      await linstor;
      expectExit(killed, 'SIGKILL');
      const up = await testRack.up();
      expectExit(up, 0);
      const done = up.events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));
      expect(done).toEqual(expect.arrayContaining(['pool/node-1', 'volume/written', 'volume/read']));
      expect(up.events.at(-1)).toMatchObject({
        outcome: mentioning('Flux'),
        next: expect.stringMatching(/^kubectl/) as string,
      });
      expectNoChanges(await testRack.up());
    });
  });

  it.concurrent('installs the CNI and every layer in order, applies later additions, and serves a source without tags', async () => {
    const testRack = await startTestRack({
      number: 226,
      speed: 20,
      change: (scenario) => resizeScenario(scenario, size),
      // With linstorTls, as in a generated rack file.
      changeFile: (text) =>
        withPlatform(resizeRackFile(text, size))
          .replace('profile: minimal', 'profile: minimal\n  linstorTls: true')
          .replaceAll('127.77.', '127.226.'),
    });
    try {
      const values = join(testRack.folder, 'values.yaml');
      await writeFile(values, 'replicaCount: 2\n');
      const up = await testRack.up(undefined, {
        // Editing a file after the plan was shown does not affect what is written.
        onEvent: ({ type }) => {
          if (type === 'plan.proposed') void writeFile(values, 'no: [values');
        },
      });
      expectExit(up, 0);
      await writeFile(values, 'replicaCount: 2\n');
      const done = up.events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));
      const order = ['flux/controllers', 'platform/cilium', 'platform/network', 'platform/cert-manager'];
      const inOrder = [...order, 'platform/cert-manager-config', 'platform/linstor', 'platform/linstor-config'];
      expect(done.filter((step) => inOrder.includes(step))).toEqual(inOrder);
      expect(done).toEqual(expect.arrayContaining(['nodes-ready', 'platform/metallb-config']));

      const status = await testRack.run(['platform', 'status'], { isPlain: true });
      expect(status.out).toMatch(/^LAYER +STATE +MESSAGE\n/);
      expect(status.out).toContain('linstor-config');
      // Whether it warns about an end of life depends on the date.
      expect(status.exitCode).toBe(0);

      await testRack.changeFile((text) =>
        text.replace('profile: minimal', 'profile: minimal\n  with: [ingress-nginx]'),
      );
      expect((await testRack.run(['platform', 'status'], { isPlain: true })).err).toMatch(/^warning: ingress-nginx /m);
      expect((await testRack.run(['upgrade', '--only', 'os', '--dry-run'])).events).toContainEqual(
        expect.objectContaining({ type: 'plan.doubted', reason: expect.stringContaining('ingress-nginx') as string }),
      );

      await testRack.changeFile((text) => text.replace('with: [ingress-nginx]', 'with: [metrics-server]'));
      const missing = await testRack.run(['platform', 'status', '-o', 'name'], { isPlain: true });
      expect(missing.out.split('\n')[0]).toBe('layer/metrics-server');
      expectExit(missing, 2);
      const diff = await testRack.run(['platform', 'diff'], { isPlain: true });
      expect(diff.out).toMatch(
        /^LAYER .*\nmetrics-server +HelmRepository \S+ +add *\nmetrics-server +HelmChart \S+ +add *\nmetrics-server +HelmRelease \S+ +add *\n$/,
      );
      expectExit(diff, 2);
      await testRack.changeFile((text) => `${text}storage: { replicas: 1 }\n`);
      const fewer = await testRack.run(['platform', 'status'], { isPlain: true });
      expect(fewer.out).toMatch(mentions('StorageClass replicated', 'rackwright up'));
      expectExit(await testRack.up(), 0);
      expect((await testRack.run(['platform', 'status'], { isPlain: true })).exitCode).toBe(0);

      const source = "source: { kind: OCIRepository, url: 'oci://127.226.0.1:5226/platform', tag: main, served: true }";
      await testRack.changeFile((text) => text.replace('flux:', `flux:\n  ${source}`));
      const statusOf = async (path: string) => (await fetch(`http://127.226.0.1:5226/v2/${path}`)).status;
      let answers: Promise<number[]> | undefined;
      await testRack.up(undefined, {
        // The simulated Flux does not read artifacts, so its layers never appear.
        onEvent: (event, interrupt) => {
          if (event.type !== 'step.done' || event.step !== 'flux/hand-off') return;
          answers = Promise.all(['', 'platform/manifests/main'].map(statusOf)).finally(interrupt);
        },
      });
      expect(await answers).toEqual([200, 404]);
    } finally {
      await testRack.close();
    }
  });
});
