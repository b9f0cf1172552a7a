import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { ImageAnswer } from './probes/probes.ts';
import { rackChecks } from './rack-checks.ts';
import { mac, observationOf, rackSubject } from './testing/healthy-rack.ts';

type Change = Parameters<typeof rackSubject>[0];

const network = (more: Partial<RackSpec['network']>) => (spec: RackSpec) => ({
  ...spec,
  network: { ...spec.network, ...more },
});
const domains =
  (...racks: (string | undefined)[]) =>
  (spec: RackSpec) => ({
    ...spec,
    machines: spec.machines.map((machine, at) => ({
      ...machine,
      failureDomain: racks[at] === undefined ? undefined : { rack: racks[at] },
    })),
  });
const first = (count: number) => (spec: RackSpec) => ({ ...spec, machines: spec.machines.slice(0, count) });
const dns = (answer: { kind: 'silent' } | { kind: 'knows-not' } | { kind: 'wildcard'; address: string }): Change => ({
  probes: { dns: { name: 'ghcr.io', answers: new Map([['10.0.0.1', answer]]) } },
});
const image = (answer: NonNullable<NonNullable<Change['probes']>['image']>['answer']): Change => ({
  probes: { image: { reference: 'r/x:v1', answer } },
});
const agent = (nodeAgent: ImageAnswer, storage?: RackSpec['storage']): Change => ({
  spec: (spec) => ({ ...spec, nodeAgent: 'r/agent:1', storage }),
  probes: { nodeAgent },
});
/** Probe results with the operating system's status and one NTP server's offset in milliseconds. */
const ownClock = (isSynchronized: boolean | undefined, aheadOfServer?: number): Change => ({
  probes: {
    ownClock: {
      ...(isSynchronized === undefined ? {} : { isSynchronized }),
      servers: [{ server: 'ntp.example', ...(aheadOfServer === undefined ? {} : { aheadOfServer, roundTrip: 4 }) }],
    },
  },
});
const workerLink = (name: string) => (spec: RackSpec) => ({
  ...spec,
  patches: { worker: [{ inline: `machine: {network: {interfaces: [{interface: ${name}, mtu: 9000}]}}` }] },
});
const ours = observationOf(1, { mode: 'configured', stage: 'running' });

const cases: readonly (readonly [string, 'pass' | 'fail' | 'unknown', Change, RegExp])[] = [
  ['control-planes', 'pass', {}, /3 control planes: 1 may fail/],
  ['control-planes', 'fail', { spec: first(2) }, /2 control planes/],
  ['failure-domains', 'pass', { spec: domains('a', 'b', 'c', 'a') }, /No single rack/],
  ['failure-domains', 'fail', { spec: domains('a', 'a', 'b', 'b') }, /Losing rack a would lose etcd quorum/],
  ['failure-domains', 'unknown', {}, /No failureDomain is set for cp-1, cp-2, cp-3/],
  ['machine-configs', 'pass', { spec: workerLink('eno1') }, /match the links/],
  ['machine-configs', 'fail', { spec: workerLink('eth7') }, /link eth7 not found/],
  ['machine-configs', 'unknown', { observations: [observationOf(1)] }, /cp-2.* have not been read/],
  ['subnets', 'pass', {}, /do not overlap/],
  [
    'subnets',
    'fail',
    { spec: (spec) => ({ ...spec, cluster: { ...spec.cluster, podSubnet: '10.0.0.0/16' } }) },
    /overlaps network.subnet/,
  ],
  [
    'subnets',
    'fail',
    { observations: [observationOf(1, { addresses: [{ link: 'eno2', cidr: '10.244.3.4/24' }] })] },
    /10.244.3.4\/24 on eno2/,
  ],
  ['vip', 'pass', {}, /10.0.0.10 is not in use/],
  [
    'vip',
    'pass',
    { probes: { vip: { kind: 'somebody', mac: mac(1) } }, observations: [ours] },
    /control plane of this cluster/,
  ],
  ['vip', 'fail', { probes: { vip: { kind: 'somebody', mac: mac(1) } } }, /10.0.0.10 is in use by/],
  ['vip', 'fail', { probes: { vip: { kind: 'ourselves' } } }, /this computer/],
  ['vip', 'fail', { spec: network({ vip: '10.9.0.1' }) }, /not a host address of 10.0.0.0\/24/],
  ['vip', 'unknown', { probes: { vip: { kind: 'unasked', why: 'no ARP' } } }, /no ARP/],
  ['own-clock', 'pass', {}, /is 0.0 s ahead of ntp.example\./],
  ['own-clock', 'pass', ownClock(undefined, -3000), /3.0 s behind ntp.example, which is more than recommended/],
  ['own-clock', 'pass', ownClock(false, 20), /0.0 s ahead of ntp.example/],
  ['own-clock', 'pass', ownClock(true), /reports its clock as synchronized; this computer cannot reach ntp.example/],
  ['own-clock', 'fail', ownClock(true, 60_000), /60.0 s ahead of ntp.example/],
  ['own-clock', 'fail', ownClock(false), /is not synchronized, and this computer cannot reach ntp.example/],
  [
    'own-clock',
    'fail',
    { probes: { ownClock: { isSynchronized: false, servers: [] } } },
    /no NTP server is configured/,
  ],
  ['own-clock', 'unknown', ownClock(undefined), /does not report whether/],
  ['gateway', 'pass', {}, /10.0.0.1 is reachable/],
  ['gateway', 'fail', { probes: { gateway: { kind: 'nobody' } } }, /gateway .* is unreachable/],
  ['gateway', 'unknown', { spec: network({ gateway: undefined }) }, /names no gateway/],
  ['default-route', 'pass', {}, /10.0.0.1/],
  ['default-route', 'fail', { spec: network({ gateway: undefined, nameservers: ['1.1.1.1'] }) }, /no route to 1.1.1.1/],
  ['default-route', 'unknown', { spec: network({ gateway: undefined }) }, /inside the subnet/],
  ['dns', 'pass', {}, /ghcr.io is resolved by 10.0.0.1/],
  ['dns', 'pass', { probes: { dns: { name: '10.0.0.5', answers: new Map() } } }, /machines pull images from 10.0.0.5/],
  ['dns', 'fail', dns({ kind: 'silent' }), /is unreachable/],
  ['dns', 'fail', dns({ kind: 'knows-not' }), /cannot resolve ghcr.io/],
  ['dns', 'fail', dns({ kind: 'wildcard', address: '1.2.3.4' }), /nonexistent names to 1.2.3.4/],
  ['dns', 'unknown', { spec: network({ nameservers: [] }) }, /no DNS server/],
  ['installer-image', 'pass', {}, /sha256:ab/],
  [
    'installer-image',
    'fail',
    image({ kind: 'missing', says: 'r answers 404' }),
    /does not have r\/x:v1: r answers 404/,
  ],
  ['installer-image', 'unknown', image({ kind: 'unasked', why: 'no route' }), /no route/],
  ['node-agent-image', 'pass', {}, /does not need/],
  ['node-agent-image', 'pass', agent({ kind: 'there' }), /exists/],
  ['node-agent-image', 'fail', agent({ kind: 'missing', says: '404' }, { driver: 'local' }), /does not have r\/agent/],
  ['node-agent-image', 'unknown', agent({ kind: 'missing', says: '404' }), /does not have r\/agent/],
  ['node-agent-image', 'unknown', agent({ kind: 'unasked', why: 'no route' }, { driver: 'local' }), /no route/],
  ['network-between', 'pass', { spec: first(1) }, /one machine/],
  [
    'network-between',
    'fail',
    { observations: [observationOf(1), observationOf(2, { address: '10.9.0.2' })] },
    /cp-2 at 10.9.0.2: outside/,
  ],
  ['network-between', 'unknown', {}, /within 2 ms/],
];

describe('the preflight checks of the rack', () => {
  it.each(cases)('%s: %s', (id, status, change, words) => {
    const finding = rackChecks.find((check) => check.id === id)!.evaluate(rackSubject(change));
    expect(finding).toMatchObject({ status, says: expect.stringMatching(words) as string });
    expect(finding.hint === undefined).toBe(status === 'pass');
  });

  it('each have a failing, a passing and an unknown test case', () => {
    for (const { id, isOfFile } of rackChecks) {
      const covered = new Set<string>(cases.filter((one) => one[0] === id).map((one) => one[1]));
      const wanted = isOfFile === true ? ['pass', 'fail'] : ['pass', 'fail', 'unknown'];
      expect([id, wanted.filter((status) => !covered.has(status))]).toEqual([id, []]);
    }
  });
});
