import { expect, it } from 'vitest';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { talosUnreachable } from '../../talos/index.ts';
import { isKubernetesReachable } from './without-kubernetes.ts';

const fails = (isTimeout: boolean) => () =>
  Promise.reject(talosUnreachable({ at: '', call: '', reason: '' }, { isTimeout }));
const [refused, timedOut] = [fails(false), fails(true)];
const slowEtcd = (state: string) => (_entry: unknown, use: (client: object) => Promise<unknown>) =>
  use({ etcdStatus: timedOut, services: async () => [{ id: 'etcd', state }] });

it.each([
  ['the VIP refuses the connection', { kube: refused }, false],
  ['only the VIP times out', { kube: timedOut, kubeAt: async () => true }, true],
  ['the API servers refuse connections', { kube: timedOut, kubeAt: refused }, false],
  [
    'the API is slow and etcd has a leader',
    { kube: timedOut, kubeAt: timedOut, talos: async () => ({ leader: 1n }) },
    true,
  ],
  ['the API hangs and etcd has no leader', { kube: timedOut, kubeAt: timedOut, talos: async () => ({}) }, false],
  ['the API and a running etcd are both slow', { kube: timedOut, kubeAt: timedOut, talos: slowEtcd('Running') }, true],
  ['the API hangs and etcd is not running', { kube: timedOut, kubeAt: timedOut, talos: slowEtcd('Failed') }, false],
  ['the control plane does not respond at all', { kube: timedOut, kubeAt: timedOut, talos: timedOut }, false],
])('decides whether to drain when %s', async (_when, cluster, expected) => {
  const options = { rackFile: { spec: { machines: [{ role: 'controlplane' }] } }, emit: () => undefined };
  expect(await isKubernetesReachable({ cluster, options } as unknown as OpenRack)).toBe(expected);
});

it('warns if only timeouts suggest an outage', async () => {
  const reasons: string[] = [];
  const options = {
    rackFile: { spec: { machines: [{ name: 'cp-1', role: 'controlplane' }] } },
    emit: ({ reason }: { reason: string }) => reasons.push(reason),
  };
  const cluster = { kube: timedOut, kubeAt: timedOut, talos: timedOut };
  expect(await isKubernetesReachable({ cluster, options } as unknown as OpenRack)).toBe(false);
  expect(reasons).toEqual([expect.stringMatching(/cp-1 timed out.*--timeout/)]);
});
