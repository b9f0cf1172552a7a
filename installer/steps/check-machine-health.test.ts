import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { TalosNodeHealth, TalosService } from '../../talos/index.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { checkMachineHealth } from './check-machine-health.ts';

const entry: MachineSpec = { name: 'cp-1', role: 'controlplane', address: '10.0.0.11', disk: { serial: 'S' } };
const running: TalosObservation = {
  address: '10.0.0.11',
  mode: 'configured',
  stage: 'running',
  isReady: true,
  unmetConditions: [],
  version: 'v1.13.9',
  bootMark: '1',
  links: [],
  addresses: [],
  disks: [],
};
const service = (id: string, more: Partial<TalosService> = {}): TalosService => ({
  id,
  state: 'Running',
  isHealthy: true,
  lastMessage: '',
  messages: [],
  ...more,
});
const needed = ['machined', 'apid', 'trustd', 'etcd', 'kubelet'];
const healthy: TalosNodeHealth = {
  services: needed.map((id) => service(id)),
  staticPods: [{ name: 'kube-system/kube-apiserver' }],
  diagnostics: [],
};
const evaluate = (
  observation: Partial<TalosObservation>,
  cni: 'none' | 'flannel',
  {
    gateway,
    vitals,
    role,
    talos = 'v1.13.9',
  }: { gateway?: string; vitals?: Partial<TalosNodeHealth>; role?: 'worker'; talos?: string } = {},
) =>
  checkMachineHealth(
    { ...entry, ...(role === undefined ? {} : { role }) },
    {
      find: async () => ({ ...running, ...observation }),
      vitals: async () => ({ ...healthy, ...vitals }),
      spec: { cluster: { cni }, network: { gateway }, talos: { version: talos } } as RackSpec,
      after: [],
    },
  ).check({ uncertain: false, confirmed: false }, new AbortController().signal);

describe('checkMachineHealth', () => {
  it.each<[string, Partial<TalosObservation>, 'none' | 'flannel', RegExp]>([
    ['in maintenance', { mode: 'maintenance' }, 'none', /\S/],
    ['still booting', { stage: 'booting' }, 'none', /booting/],
    ['without a service', { unmetConditions: ['services: etcd not running'] }, 'none', /etcd not running/],
    [
      'without a static pod of the control plane',
      { unmetConditions: ['staticPods: mine/web pending, kube-system/kube-scheduler-cp-1 not ready'] },
      'none',
      /^(?!.*mine\/web).*kube-system\/kube-scheduler-cp-1 not ready/,
    ],
    ['without a static pod', { unmetConditions: ['staticPods: mine/web pending'] }, 'flannel', /mine\/web pending/],
    [
      'NotReady with another unmet condition',
      { unmetConditions: ['nodeReady: NotReady', 'time: not synced'] },
      'none',
      /^(?!.*nodeReady).*time: not synced/,
    ],
  ])('waits for a machine that is %s', async (_what, observation, cni, reason) => {
    expect(await evaluate(observation, cni)).toMatchObject({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('reports the progress of the kubelet image pull while waiting for the kubelet', async () => {
    const kubeletPull = 'pulls ghcr.io/siderolabs/kubelet:v1.36.3; last error: no route to host';
    const kubelet = { unmetConditions: ['services: kubelet not running'] };
    expect(await evaluate({ stage: 'booting', ...kubelet }, 'none', { vitals: { kubeletPull } })).toEqual({
      kind: 'blocked',
      reason: mentioning('booting', 'services: kubelet not running', kubeletPull),
    });
    expect(await evaluate({}, 'none', { vitals: { kubeletPull } })).toMatchObject({ reason: `kubelet ${kubeletPull}` });
  });

  it('treats a machine as healthy if it lacks only the CNI that Flux will install', async () => {
    expect(await evaluate({ isReady: false, unmetConditions: ['nodeReady: node is not ready'] }, 'none')).toEqual({
      kind: 'done',
    });
    expect(await evaluate({ unmetConditions: ['staticPods: mine/web pending'] }, 'none')).toEqual({ kind: 'done' });
    expect(await evaluate({}, 'flannel')).toEqual({ kind: 'done' });
  });

  it('ignores the nodeReady condition, so a cordoned node does not block', async () => {
    const cordoned = { isReady: false, unmetConditions: ['nodeReady: node "cp-1" is unschedulable'] };
    expect(await evaluate(cordoned, 'flannel')).toEqual({ kind: 'done' });
  });

  it.each<[string, Partial<TalosNodeHealth>, RegExp]>([
    [
      'a service is not started',
      { services: healthy.services.filter(({ id }) => id !== 'trustd') },
      mentions('trustd'),
    ],
    [
      'a service is waiting',
      { services: [...healthy.services.slice(0, 4), service('kubelet', { state: 'Waiting', lastMessage: 'for cri' })] },
      mentions('kubelet', 'Waiting', 'for cri'),
    ],
    [
      'a service is unhealthy',
      { services: [...healthy.services, service('ext-a', { isHealthy: false, lastMessage: 'timeout' })] },
      mentions('ext-a', 'timeout'),
    ],
    [
      'a service has failed',
      { services: [...healthy.services, service('ext-a', { state: 'Failed' })] },
      mentions('ext-a', 'Failed'),
    ],
    [
      'the API server is not ready',
      { staticPods: [{ name: 'kube-system/kube-apiserver', problem: 'is Pending' }] },
      /^kube-system\/kube-apiserver is Pending$/,
    ],
    [
      'the static pods do not exist yet, right after etcd became healthy',
      { staticPods: [] },
      mentions('kube-system/kube-apiserver'),
    ],
    ['Talos reports a diagnostic', { diagnostics: ['networks overlap'] }, /^networks overlap$/],
    [
      'there are several problems',
      { services: [...healthy.services, service('ext-a', { state: 'Failed' })], diagnostics: ['networks overlap'] },
      mentions('ext-a', 'Failed', 'networks overlap'),
    ],
  ])('waits with a reason while %s', async (_what, vitals, reason) => {
    expect(await evaluate({}, 'flannel', { vitals })).toMatchObject({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('does not wait for an extension service that needs config, or for services of another role', async () => {
    const services = [...healthy.services, service('ext-tailscale', { state: 'Waiting' })];
    expect(await evaluate({}, 'flannel', { vitals: { services } })).toEqual({ kind: 'done' });
    const ofWorker = ['machined', 'apid', 'kubelet'].map((id) => service(id));
    expect(await evaluate({}, 'flannel', { role: 'worker', vitals: { services: ofWorker, staticPods: [] } })).toEqual({
      kind: 'done',
    });
  });

  it('does not wait for a static pod that needs the CNI that Flux will install', async () => {
    const staticPods = [...healthy.staticPods, { name: 'mine/web', problem: 'is Pending' }];
    expect(await evaluate({}, 'none', { vitals: { staticPods } })).toEqual({ kind: 'done' });
    expect(await evaluate({}, 'flannel', { vitals: { staticPods } })).toMatchObject({ kind: 'blocked' });
  });

  it('reads services and pods only once Talos reports the running stage', async () => {
    const step = checkMachineHealth(entry, {
      find: async () => ({ ...running, stage: 'booting' }),
      vitals: () => Promise.reject(new Error('asked too early')),
      spec: { cluster: { cni: 'flannel' }, network: {}, talos: { version: 'v1.13.9' } } as RackSpec,
      after: [],
    });
    const past = { uncertain: false, confirmed: false };
    expect(await step.check(past, new AbortController().signal)).toEqual({ kind: 'blocked', reason: 'booting' });
  });

  it('waits for network connectivity, unless the rack has no gateway and Talos is too old for probes', async () => {
    const cut = { unmetConditions: ['network: waiting on: connectivity'] };
    expect(await evaluate(cut, 'flannel')).toMatchObject({ kind: 'blocked' });
    expect(await evaluate(cut, 'flannel', { talos: 'v1.12.4' })).toEqual({ kind: 'done' });
    expect(await evaluate(cut, 'flannel', { gateway: '10.0.0.1', talos: 'v1.12.4' })).toMatchObject({
      kind: 'blocked',
    });
    const more = { unmetConditions: ['network: waiting on: address, connectivity'] };
    expect(await evaluate(more, 'flannel', { talos: 'v1.12.4' })).toMatchObject({ kind: 'blocked' });
  });
});
