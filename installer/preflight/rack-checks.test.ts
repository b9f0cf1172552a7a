import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { mentions } from '../../test/fakes/mentions.ts';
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
const dns = (answer: { kind: 'silent' } | { kind: 'unresolved' } | { kind: 'wildcard'; address: string }): Change => ({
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

const cases: readonly (readonly [string, 'pass' | 'fail' | 'unknown', Change, readonly (string | number)[]])[] = [
  ['control-planes', 'pass', {}, [3, 1]],
  ['control-planes', 'fail', { spec: first(2) }, [2]],
  ['failure-domains', 'pass', { spec: domains('a', 'b', 'c', 'a') }, []],
  ['failure-domains', 'fail', { spec: domains('a', 'a', 'b', 'b') }, []],
  ['failure-domains', 'unknown', {}, ['failureDomain', 'cp-1', 'cp-2', 'cp-3']],
  ['machine-configs', 'pass', { spec: workerLink('eno1') }, []],
  ['machine-configs', 'fail', { spec: workerLink('eth7') }, ['eth7']],
  ['machine-configs', 'unknown', { observations: [observationOf(1)] }, []],
  ['subnets', 'pass', {}, []],
  [
    'subnets',
    'fail',
    { spec: (spec) => ({ ...spec, cluster: { ...spec.cluster, podSubnet: '10.0.0.0/16' } }) },
    ['network.subnet'],
  ],
  [
    'subnets',
    'fail',
    { observations: [observationOf(1, { addresses: [{ link: 'eno2', cidr: '10.244.3.4/24' }] })] },
    ['10.244.3.4/24', 'eno2'],
  ],
  ['vip', 'pass', {}, ['10.0.0.10']],
  ['vip', 'pass', { probes: { vip: { kind: 'in-use', mac: mac(1) } }, observations: [ours] }, []],
  ['vip', 'fail', { probes: { vip: { kind: 'in-use', mac: mac(1) } } }, ['10.0.0.10']],
  ['vip', 'fail', { probes: { vip: { kind: 'local' } } }, []],
  ['vip', 'fail', { spec: network({ vip: '10.9.0.1' }) }, ['10.0.0.0/24']],
  ['vip', 'unknown', { probes: { vip: { kind: 'not-probed', why: 'no ARP' } } }, []],
  ['own-clock', 'pass', {}, ['0.0', 'ntp.example']],
  ['own-clock', 'pass', ownClock(undefined, -3000), ['3.0', 'ntp.example']],
  ['own-clock', 'pass', ownClock(false, 20), ['0.0', 'ntp.example']],
  ['own-clock', 'pass', ownClock(true), ['ntp.example']],
  ['own-clock', 'fail', ownClock(true, 60_000), ['60.0', 'ntp.example']],
  ['own-clock', 'fail', ownClock(false), ['ntp.example']],
  ['own-clock', 'fail', { probes: { ownClock: { isSynchronized: false, servers: [] } } }, []],
  [
    'own-clock',
    'unknown',
    {
      spec: (spec) => ({ ...network({ timeServers: [] })(spec), airGap: { address: '10.0.0.2' } }),
      probes: { ownClock: { isSynchronized: false, servers: [] } },
    },
    [],
  ],
  ['own-clock', 'unknown', ownClock(undefined), []],
  ['gateway', 'pass', {}, ['10.0.0.1']],
  ['gateway', 'fail', { probes: { gateway: { kind: 'unused' } } }, []],
  ['gateway', 'unknown', { spec: network({ gateway: undefined }) }, []],
  ['default-route', 'pass', {}, ['10.0.0.1']],
  ['default-route', 'fail', { spec: network({ gateway: undefined, nameservers: ['1.1.1.1'] }) }, ['1.1.1.1']],
  ['default-route', 'unknown', { spec: network({ gateway: undefined }) }, []],
  ['dns', 'pass', {}, ['ghcr.io', '10.0.0.1']],
  ['dns', 'pass', { probes: { dns: { name: '10.0.0.5', answers: new Map() } } }, ['10.0.0.5']],
  ['dns', 'fail', dns({ kind: 'silent' }), []],
  ['dns', 'fail', dns({ kind: 'unresolved' }), ['ghcr.io']],
  ['dns', 'fail', dns({ kind: 'wildcard', address: '1.2.3.4' }), ['1.2.3.4']],
  ['dns', 'unknown', { spec: network({ nameservers: [] }) }, []],
  ['installer-image', 'pass', {}, ['sha256:ab']],
  ['installer-image', 'fail', image({ kind: 'missing', says: 'r answers 404' }), ['r/x:v1', 404]],
  ['installer-image', 'unknown', image({ kind: 'not-probed', why: 'no route' }), ['no route']],
  ['node-agent-image', 'pass', {}, []],
  ['node-agent-image', 'pass', agent({ kind: 'present' }), []],
  ['node-agent-image', 'fail', agent({ kind: 'missing', says: '404' }, { driver: 'local' }), ['r/agent']],
  ['node-agent-image', 'unknown', agent({ kind: 'missing', says: '404' }), ['r/agent']],
  ['node-agent-image', 'unknown', agent({ kind: 'not-probed', why: 'no route' }, { driver: 'local' }), ['no route']],
  ['network-between', 'pass', { spec: first(1) }, []],
  [
    'network-between',
    'fail',
    { observations: [observationOf(1), observationOf(2, { address: '10.9.0.2' })] },
    ['cp-2', '10.9.0.2'],
  ],
  ['network-between', 'unknown', {}, [2]],
];

describe('the preflight checks of the rack', () => {
  it.each(cases)('%s: %s', (id, status, change, values) => {
    const finding = rackChecks.find((check) => check.id === id)!.evaluate(rackSubject(change));
    expect(finding.status).toBe(status);
    for (const value of values) expect(finding.says).toMatch(mentions(value));
    expect(finding.hint === undefined).toBe(status === 'pass');
  });

  it('match their golden output', async () => {
    const lines = cases.map(([id, , change]) => {
      const { status, says } = rackChecks.find((check) => check.id === id)!.evaluate(rackSubject(change));
      return `${id} ${status}: ${says}\n`;
    });
    await expect(lines.join('')).toMatchFileSnapshot('../../test/golden/rack-checks.txt');
  });

  it('each have a failing, a passing and an unknown test case', () => {
    for (const { id, isOfFile } of rackChecks) {
      const covered = new Set<string>(cases.filter((one) => one[0] === id).map((one) => one[1]));
      const wanted = isOfFile === true ? ['pass', 'fail'] : ['pass', 'fail', 'unknown'];
      expect([id, wanted.filter((status) => !covered.has(status))]).toEqual([id, []]);
    }
  });
});
