import { describe, expect, it } from 'vitest';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { ensureSameCluster } from './ensure-same-cluster.ts';
import { recordFoundCluster } from './found-cluster.ts';

const rackAt = (vip: string, address: string) =>
  ({ name: 'lab', network: { vip }, machines: [{ name: 'cp-1', address }] }) as unknown as RackSpec;
const own = rackAt('10.0.0.10', '10.0.0.11');
const other = rackAt('10.9.0.10', '10.9.0.11');

const approve = (journal: Journal) =>
  journal.append({
    type: 'plan.approved',
    plan: 'one',
    by: 'flags',
    disks: {},
    found: {},
    settings: { 'network.vip': '10.0.0.10', 'machines.cp-1.address': '10.0.0.11' },
  });

async function stateWith(record: (journal: Journal) => Promise<void>) {
  const files = new MemoryFiles();
  await record(await Journal.open('/state/journal.jsonl', { files, clock: new VirtualClock() }));
  return (spec: RackSpec) => ensureSameCluster(spec, { rackFile: '/work/rack.yaml', stateDirectory: '/state' }, files);
}

describe.each([
  [
    'installed',
    (journal: Journal) =>
      approve(journal).then(() => journal.append({ type: 'step.confirmed', step: 'bootstrap-etcd' })),
  ],
  ['found', (journal: Journal) => recordFoundCluster(journal, own)],
])('the state of a cluster that was %s', (_how, record) => {
  it('is refused for a rack with other addresses', async () => {
    await expect((await stateWith(record))(other)).rejects.toMatchObject({ code: 'installer/other-cluster' });
  });

  it('is accepted if the VIP or a machine address matches', async () => {
    const ensure = await stateWith(record);
    for (const spec of [own, rackAt('10.0.0.99', '10.0.0.11'), rackAt('10.0.0.10', '10.0.0.12')])
      await expect(ensure(spec)).resolves.toBeUndefined();
  });
});

it('accepts any addresses before a cluster exists', async () => {
  await expect((await stateWith(approve))(other)).resolves.toBeUndefined();
});

describe('a state directory with secrets and no journal', () => {
  const rack = (subnet: string, ...macs: string[]) =>
    ({
      name: 'lab',
      network: { vip: `${subnet}.10` },
      machines: macs.map((mac, at) => ({ name: `cp-${at}`, address: `${subnet}.2${at}`, mac })),
    }) as unknown as RackSpec;

  it.each([
    ['another site with the same addresses', '/b/rack.yaml', rack('10.0.0', 'c', 'd'), false],
    ['a rack that was given one of its machines', '/b/rack.yaml', rack('10.9.0', 'a', 'd'), false],
    ['another rack file at the same path', '/a/rack.yaml', rack('10.9.0', 'c', 'd'), false],
    ['another checkout', '/b/rack.yaml', rack('10.0.0', 'a', 'd'), true],
    ['its rack file with all machines replaced', '/a/rack.yaml', rack('10.0.0', 'c', 'd'), true],
    ['its rack file with new addresses', '/a/rack.yaml', rack('10.9.0', 'a', 'b'), true],
  ])('and %s', async (_what, rackFile, spec, isAccepted) => {
    const files = new MemoryFiles();
    await files.writeAtomically('/state/secrets.age', 'encrypted', 0o600);
    await ensureSameCluster(rack('10.0.0', 'a', 'b'), { rackFile: '/a/rack.yaml', stateDirectory: '/state' }, files);
    const code = await ensureSameCluster(spec, { rackFile, stateDirectory: '/state' }, files).catch(faultFrom);
    expect(code?.code).toBe(isAccepted ? undefined : 'installer/other-cluster');
  });
});
