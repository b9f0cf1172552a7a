import fc from 'fast-check';
import { expect, it } from 'vitest';
import { faultFromResponse, unreachableFault } from '../../cluster/kube/wire/kube-faults.ts';
import { faultFrom } from '../../core/fault.ts';
import { noKeys } from '../../rack/access/cluster-access.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { talosUnreachable } from '../../talos/index.ts';
import { talosForbidden, talosForeignCertificate, talosKeysExpired } from '../../talos/wire/talos-faults.ts';
import { isKubernetesReachable } from './without-kubernetes.ts';

const fails = (isTimeout: boolean) => () =>
  Promise.reject(talosUnreachable({ at: '', call: '', reason: '' }, { isTimeout }));
const [talosRefused, timedOut] = [fails(false), fails(true)];
const request = { server: '', what: '', isSecret: false };
const unreachable = (why: string) => () => Promise.reject(unreachableFault(request, why));
const refused = unreachable('connect ECONNREFUSED 10.0.0.11:6443');
const noRoute = unreachable('connect EHOSTUNREACH 10.0.0.11:6443');
const slowEtcd = (state: string) => (_entry: unknown, use: (client: object) => Promise<unknown>) =>
  use({ etcdStatus: timedOut, services: async () => [{ id: 'etcd', state }] });
const machines = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, role: 'controlplane' }));
const inTurn =
  (...responses: (() => Promise<unknown>)[]) =>
  (entry: unknown) =>
    responses[machines.indexOf(entry as never)]!();
const call = { at: '', call: '', reason: '' };
const foreign = () => Promise.reject(talosForeignCertificate(call));
const leaderless = async () => ({});
const unknown = 'agent/kubernetes-unknown';

const decide = (cluster: object, flags = {}) =>
  isKubernetesReachable({
    cluster,
    options: { rackFile: { spec: { machines } }, ...flags },
  } as unknown as OpenRack).catch((thrown: unknown) => faultFrom(thrown).code);
const hanging = { kube: timedOut, kubeAt: timedOut };

it.each([
  ['the VIP refuses a connection while it moves', { kube: refused, kubeAt: async () => true }, true],
  ['only the VIP times out', { kube: timedOut, kubeAt: async () => true }, true],
  ['everything refuses connections', { kube: refused, kubeAt: refused }, false],
  [
    'one control plane is off and the others refuse',
    { kube: noRoute, kubeAt: inTurn(noRoute, refused, refused) },
    false,
  ],
  ['all control planes are off', { kube: noRoute, kubeAt: noRoute, talos: talosRefused }, false],
  ['the API is slow and etcd has a leader', { ...hanging, talos: async () => ({ leader: 1n }) }, true],
  ['the API hangs and etcd has no leader', { ...hanging, talos: leaderless }, false],
  ['the API hangs and etcd is not running', { ...hanging, talos: slowEtcd('Failed') }, false],
  ['only one member may still vote', { ...hanging, talos: inTurn(leaderless, talosRefused, timedOut) }, false],
  ['two members were wiped', { ...hanging, talos: inTurn(leaderless, foreign, foreign) }, false],
  ['one member is off and none is trusted', { ...hanging, talos: inTurn(talosRefused, foreign, foreign) }, unknown],
  ['two members may still vote', { ...hanging, talos: inTurn(leaderless, timedOut, timedOut) }, unknown],
  ['the API and a running etcd are both slow', { ...hanging, talos: slowEtcd('Running') }, unknown],
  ['nothing responds at all', { ...hanging, talos: timedOut }, unknown],
  [
    'the API servers are not ready although etcd has a leader',
    { kube: async () => false, kubeAt: async () => false, talos: async () => ({ leader: 1n }) },
    unknown,
  ],
])('decides whether to drain when %s', async (_when, cluster, expected) => {
  expect(await decide(cluster)).toBe(expected);
});

it.each([
  ['the client certificate has expired', () => Promise.reject(faultFromResponse(request, 401, {}))],
  ['the kubeconfig has the CA from before a rotation', unreachable('unable to verify the first certificate')],
  ['there are no credentials', () => Promise.reject(noKeys({ path: '' }))],
  ['only Talos is reachable, through an endpoint', unreachable('connect ENETUNREACH 10.0.0.11:6443')],
  ['no address is reachable from this computer', noRoute],
])('takes it for no outage that %s, unless etcd has no quorum', async (_that, kube) => {
  expect(await decide({ kube, kubeAt: kube, talos: async () => ({ leader: 1n }) })).toBe(unknown);
  expect(await decide({ kube, kubeAt: kube, talos: leaderless })).toBe(false);
});

it.each([talosForeignCertificate(call), talosKeysExpired(call), talosForbidden(call), noKeys({ path: '' })])(
  'does not take $code from Talos for a lost quorum',
  async (fault) => {
    expect(await decide({ ...hanging, talos: () => Promise.reject(fault) })).toBe(unknown);
  },
);

it('takes the word of the operator for an outage, unless the API responds', async () => {
  expect(await decide(hanging, { withoutKubernetes: true })).toBe(false);
  expect(await decide({ kube: async () => true }, { withoutKubernetes: true })).toBe(true);
});

it('never skips the drain of a healthy cluster, whichever responses are late', () =>
  fc.assert(
    fc.asyncProperty(fc.infiniteStream(fc.boolean()), async (lateness) => {
      const respond = (value: unknown) => () => (lateness.next().value === true ? timedOut() : Promise.resolve(value));
      const talos = { etcdStatus: respond({ leader: 1n }), services: respond([{ id: 'etcd', state: 'Running' }]) };
      const cluster = {
        ...{ kube: respond(true), kubeAt: respond(true) },
        talos: (_entry: unknown, use: (client: object) => unknown) => use(talos),
      };
      expect([true, unknown]).toContain(await decide(cluster));
    }),
    { numRuns: 500 },
  ));
