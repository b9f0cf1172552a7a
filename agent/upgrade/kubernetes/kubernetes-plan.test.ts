import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import { pass } from '../../../core/plan/gate.ts';
import { done } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { parseWindow } from '../../../core/values/time-window.ts';
import { observationOf } from '../../../installer/preflight/testing/healthy-rack.ts';
import { renderMachineConfig, type TalosClient } from '../../../talos/index.ts';
import { exampleRequest, exampleSpec } from '../../../talos/testing/example-request.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { defaultPolicy } from '../default-policy.fixture.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';
import { kubernetesPlan } from './kubernetes-plan.ts';

const spec = exampleSpec();
const [controlPlane, worker] = spec.machines;
const installed = renderMachineConfig(exampleRequest('controlplane', spec));
const images = Object.fromEntries(
  ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy', 'kubelet'].map((part) => [
    part,
    `lab/${part}:v1.35.0`,
  ]),
);
const machineTargets = [
  { entry: controlPlane!, images },
  { entry: worker!, images: { kubelet: images['kubelet']! } },
];
const never = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const ready = [{ type: 'Ready', status: 'True' }];

/** One control plane and one worker. `says` is what their processes report, regardless of the machine config. */
function clusterOf(
  says: { apiServer?: string; pod?: string; kubelet?: string; metrics?: string; isReady?: boolean },
  { more = {}, policy = defaultPolicy() } = {},
  targets = machineTargets,
) {
  const { apiServer = 'v1.34.1', pod = 'lab/old:v1.34.1', kubelet = 'v1.34.1', metrics = '' } = says;
  const sent: string[] = [];
  let config = installed;
  const talos = {
    cosiGet: async () => ({ spec: config }),
    applyConfiguration: async (request: { config: string; mode: string }) => {
      sent.push(request.mode);
      config = request.config;
    },
  } as unknown as TalosClient;
  const node = {
    metadata: { name: worker!.name },
    status: { conditions: ready, nodeInfo: { kubeletVersion: kubelet } },
  };
  const kube = {
    version: async () => apiServer,
    readyz: async () => says.isReady ?? true,
    metrics: async () => metrics,
    versionsOf: async () => [],
    list: async () => [node],
    get: async (_: string, kind: string) =>
      kind === 'Node' ? node : { spec: { containers: [{ image: pod }] }, status: { conditions: ready } },
  } as unknown as KubeClient;
  const deps = {
    spec,
    clock: new VirtualClock(),
    controlPlanes: [controlPlane],
    isOpen: () => false,
    ...more,
    cluster: {
      talos: (_: unknown, use: (one: TalosClient) => unknown) => use(talos),
      kube: (use: (one: KubeClient) => unknown) => use(kube),
      kubeAt: (_: unknown, use: (one: KubeClient) => unknown) => use(kube),
    },
    claim: {
      step: { id: 'claim-cluster', check: async () => done },
      gate: { id: 'claim', title: '', check: async () => pass },
    },
    find: async () => observationOf(1, { mode: 'configured', stage: 'running' }),
    queryEtcd: async () => ({ members: [{}], problems: [] }),
    recordConfig: async () => void sent.push('remembered'),
  } as unknown as KubernetesDeps;
  const plan = kubernetesPlan(targets, deps, policy);
  return { sent, plan, config: () => config, step: (id: string) => plan.find((step) => step.id === id)! };
}

describe('kubernetesPlan', () => {
  it('pre-pulls on all machines before any change, then runs the steps in sequence', () => {
    const { plan } = clusterOf({});
    const [fetches, rest] = [plan.slice(1, 3), plan.slice(3)];
    expect(fetches.map(({ id }) => id)).toEqual(['fetch/kubernetes/node-1', 'fetch/kubernetes/node-2']);
    expect(rest[0]?.after).toEqual(fetches.map(({ id }) => id));
    for (const [at, { after }] of rest.slice(1).entries()) expect(after).toEqual([rest[at]?.id]);
    expect(rest.map(({ id }) => id).filter((id) => id.startsWith('kubelet'))).toEqual([
      'kubelet/node-2',
      'kubelet/node-1',
    ]);
  });

  it('waits for the maintenance window, and backs up etcd right before the first API server', async () => {
    const clock = new VirtualClock();
    const hour = (ahead: number) => `${String((clock.now().getHours() + ahead) % 24).padStart(2, '0')}:00`;
    const { plan, step } = clusterOf(
      {},
      { more: { clock }, policy: defaultPolicy({ window: parseWindow(`${hour(3)}-${hour(5)}`) }) },
    );
    expect(plan.slice(3, 6).map(({ id }) => id)).toEqual([
      'window/kube-apiserver/node-1',
      'backup-etcd',
      'kube-apiserver/node-1',
    ]);
    expect(step('kubelet/node-2').after).toEqual(['window/kubelet/node-2']);
    expect(await step('window/kubelet/node-2').check(never, signal)).toMatchObject({ kind: 'blocked' });
  });

  it("upgrades the canary's kubelet first and soaks it", () => {
    const { step } = clusterOf({}, { policy: defaultPolicy({ canary: 'node-1', soak: minutes(5) }) });
    expect(step('kubelet/node-2').after).toEqual(['soak/kubelet/node-1']);
  });

  it('restarts no API server while another is not ready, and upgrades that one first', async () => {
    const second = { ...controlPlane!, name: 'node-3' };
    const more = { controlPlanes: [controlPlane, second], isOpen: (id: string) => id === 'kube-apiserver/node-3' };
    const { plan, step } = clusterOf({ isReady: false }, { more }, [...machineTargets, { entry: second, images }]);
    await expect(applyStep(step('kube-apiserver/node-1'))).rejects.toThrow(mentions('kube-apiserver', 'node-3'));
    expect(plan.find(({ id }) => id.startsWith('kube-apiserver/'))?.machine).toBe('node-3');
  });

  it('changes one image in the config, and is done only when the new process reports its version', async () => {
    const { step, sent, config } = clusterOf({ pod: images['kube-apiserver']! });
    const before = config();
    await applyStep(step('kube-apiserver/node-1'));
    expect(sent).toEqual(['remembered', 'NO_REBOOT']);
    const changed = config()
      .split('\n')
      .filter((line) => !before.includes(line));
    expect(changed.map((line) => line.trim())).toEqual(['image: lab/kube-apiserver:v1.35.0']);
    expect(await step('kube-apiserver/node-1').check(never, signal)).toEqual({
      kind: 'blocked',
      reason: mentioning('v1.34.1'),
    });
  });

  it.each([
    { part: 'kube-scheduler', says: { apiServer: 'v1.35.0' }, reason: mentions('lab/old:v1.34.1') },
    { part: 'kubelet', says: { apiServer: 'v1.35.0' }, reason: mentions('kubelet', 'v1.34.1') },
  ])('does not mistake a ready old $part for the new one', async ({ part, says, reason }) => {
    const { step } = clusterOf(says);
    await applyStep(step(`${part}/node-1`));
    expect(await step(`${part}/node-1`).check(never, signal)).toMatchObject({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('does not let a kubelet become newer than an API server', async () => {
    const { step, sent } = clusterOf({ apiServer: 'v1.34.1' });
    await expect(applyStep(step('kubelet/node-2'))).rejects.toThrow(mentions('node-1', 'v1.34.1'));
    expect(sent).toEqual([]);
  });

  it('stops when a removed API was used, unless a reason is given', async () => {
    const labels = 'group="batch",removed_release="1.35",resource="cronjobs",subresource="",version="v1beta1"';
    const metrics = `apiserver_requested_deprecated_apis{${labels}} 1`;
    const stopped = clusterOf({ metrics });
    await expect(applyStep(stopped.step('kube-apiserver/node-1'))).rejects.toMatchObject({
      code: 'agent/deprecated-apis',
      message: mentioning('batch/v1beta1', 'cronjobs', '1.35'),
    });
    expect(stopped.sent).toEqual([]);
    const { step, sent } = clusterOf(
      { metrics },
      { policy: { ...defaultPolicy(), deprecatedBecause: 'an unused dashboard' } },
    );
    await applyStep(step('kube-apiserver/node-1'));
    expect(sent).toContain('NO_REBOOT');
  });
});
