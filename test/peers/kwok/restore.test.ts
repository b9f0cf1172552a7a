import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { pauseControllers, resumeControllers } from '../../../agent/recover/restore/controllers/pause-controllers.ts';
import { volumesGate } from '../../../agent/recover/restore/controllers/volumes-gate.ts';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import type { Step } from '../../../core/plan/step.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { ClusterAccess, UseKube } from '../../../rack/access/cluster-access.ts';
import type { TalosClient } from '../../../talos/index.ts';
import { applyStep } from '../../fakes/apply-step.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { startCluster } from './start-cluster.ts';

const opened = new AsyncDisposableStack();
const { signal } = new AbortController();
const soon = { timeout: hangLimit, interval: 250 };
let client: KubeClient;
const kube: UseKube = (use) => use(client);

beforeAll(async () => {
  ({ kube: client } = await startCluster(opened));
  await client.applyFor('kubelet', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1' } }, {});
});
afterAll(() => opened.disposeAsync());

const deployment = (name: string, label: string, replicas: number): KubeObject => {
  const labels = { [`app.kubernetes.io/${label}`]: name };
  const template = {
    metadata: { labels },
    spec: { automountServiceAccountToken: false, containers: [{ name, image: name }] },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default', labels },
    spec: { replicas, selector: { matchLabels: labels }, template },
  };
};
const untilPods = (...names: string[]) =>
  vi.waitFor(
    async () =>
      expect((await client.list('v1', 'Pod')).map(({ metadata }) => metadata.name.split('-')[0])).toEqual(names),
    soon,
  );
const untilDone = (step: Step) =>
  vi.waitFor(
    async () => expect(await step.check({ uncertain: true, confirmed: false }, signal)).toEqual({ kind: 'done' }),
    soon,
  );

it('Flux and LINSTOR are scaled to zero while held, and back to their replica counts when released', async () => {
  const all = [
    deployment('flux', 'part-of', 1),
    deployment('linstor-controller', 'component', 2),
    deployment('piraeus-operator', 'component', 0),
    deployment('shop', 'component', 1),
  ];
  for (const one of all) await client.apply(one);
  await untilPods('flux', 'linstor', 'linstor', 'shop');
  await applyStep(pauseControllers(kube, []));
  await untilDone(pauseControllers(kube, []));
  await untilPods('shop');
  await applyStep(resumeControllers(kube, []));
  await untilDone(resumeControllers(kube, []));
  await untilPods('flux', 'linstor', 'linstor', 'shop');
  // `up` applies Flux again, never with force.
  for (const one of all) await client.apply(one);
});

it('the LINSTOR database is compared without its controller, and an unreachable machine does not count as a match', async () => {
  const [group, kind, plural] = ['internal.linstor.linbit.com', 'ResourceDefinitions', 'resourcedefinitions'];
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  await client.apply({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Cluster',
      names: { kind, plural },
      versions: [{ name: 'v1-19-1', served: true, storage: true, schema }],
    },
  });
  const rows = {
    a: { resource_name: 'PVC-A', snapshot_dsp_name: '' },
    b: { resource_name: 'PVC-B', snapshot_dsp_name: 'daily' },
  };
  for (const [name, spec] of Object.entries(rows))
    await vi.waitFor(() => client.apply({ apiVersion: `${group}/v1-19-1`, kind, metadata: { name }, spec }), soon);
  const answer = async (...devices: (string | undefined)[]) => {
    const machines = healthySpec.machines.slice(0, devices.length);
    const talos: ClusterAccess['talos'] = async (entry, use) => {
      const relativePath = devices[machines.indexOf(entry)];
      if (relativePath === undefined) throw new Error('no response');
      return use({ listFiles: () => [{ relativePath }] } as unknown as TalosClient);
    };
    return (await volumesGate({ kube, talos }, () => machines).check(undefined, signal)).kind;
  };
  expect([
    await answer('data-pvc--a_00000'),
    await answer('control'),
    await answer('data-pvc--a_00000', undefined),
  ]).toEqual(['pass', 'stop', 'stop']);
});
