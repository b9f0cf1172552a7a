import { describe, expect, it } from 'vitest';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { claimState, ensureSameCluster } from './ensure-same-cluster.ts';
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

  const refusal = 'installer/other-cluster';

  async function stateOf(owner: RackSpec) {
    const files = new MemoryFiles();
    await files.writeAtomically('/state/secrets.age', 'encrypted', 0o600);
    const codeFor = async (spec: RackSpec, rackFile: string, replacesMachines = false) =>
      (await ensureSameCluster(spec, { rackFile, stateDirectory: '/state', replacesMachines }, files).catch(faultFrom))
        ?.code;
    await codeFor(owner, '/a/rack.yaml');
    return { files, codeFor };
  }

  it.each([
    ['another site with the same addresses', '/b/rack.yaml', rack('10.0.0', 'c', 'd'), false],
    ['a rack that was given one of its machines', '/b/rack.yaml', rack('10.9.0', 'a', 'd'), false],
    ['another rack file at the same path', '/a/rack.yaml', rack('10.9.0', 'c', 'd'), false],
    ['another checkout', '/b/rack.yaml', rack('10.0.0', 'a', 'd'), true],
    ['another site at the same path and addresses', '/a/rack.yaml', rack('10.0.0', 'c', 'd'), false],
    ['its rack file with new addresses', '/a/rack.yaml', rack('10.9.0', 'a', 'b'), true],
  ])('and %s', async (_what, rackFile, spec, isAccepted) => {
    const { codeFor } = await stateOf(rack('10.0.0', 'a', 'b'));
    expect(await codeFor(spec, rackFile)).toBe(isAccepted ? undefined : refusal);
  });

  it('accepts all new machines for a replacement, but only in its own rack file', async () => {
    const { codeFor } = await stateOf(rack('10.0.0', 'a'));
    expect(await codeFor(rack('10.0.0', 'c'), '/b/rack.yaml', true)).toBe(refusal);
    expect(await codeFor(rack('10.0.0', 'c'), '/a/rack.yaml', true)).toBeUndefined();
    expect(await codeFor(rack('10.0.0', 'c'), '/a/rack.yaml')).toBeUndefined();
  });

  it('refuses a second rack file that names no machine until it is claimed, and then accepts both', async () => {
    const spec = rack('10.0.0');
    const { files, codeFor } = await stateOf(spec);
    for (const path of ['/a/rack.yaml', '/b/rack.yaml']) await files.writeAtomically(path, '', 0o644);
    expect(await codeFor(spec, '/b/rack.yaml')).toBe(refusal);
    await claimState(spec, { rackFile: '/b/rack.yaml', stateDirectory: '/state' }, files);
    for (const path of ['/b/rack.yaml', '/a/rack.yaml', '/b/rack.yaml'])
      expect(await codeFor(spec, path)).toBeUndefined();
  });

  it('follows a rack file that names no machine when it is moved', async () => {
    const { codeFor } = await stateOf(rack('10.0.0'));
    expect(await codeFor(rack('10.9.0'), '/b/rack.yaml')).toBe(refusal);
    expect(await codeFor(rack('10.0.0'), '/b/rack.yaml')).toBeUndefined();
  });
});
