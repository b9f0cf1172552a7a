import fc from 'fast-check';
import { expect, it } from 'vitest';
import { evaluateGates } from '../../../core/plan/gate.ts';
import { done } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { installStepId } from '../../../rack/memory/machine-history.ts';
import { type InMemoryCommand, InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { etcdHealthGate } from '../../disruption/gates/etcd-health-gate.ts';
import { leaveCluster } from '../remove/run-remove.ts';
import { withPredecessorGates } from '../returned/predecessor-gate.ts';
import { vacateSlot } from './replace-machine.ts';

const anyName = fc.constantFrom('cp-1', 'cp-2', 'cp-2', 'cp-3', 'node-1');
const anyTurn = fc.record({
  what: fc.constantFrom('dies', 'returns', 'remove', 'replace', 'dies, remove', 'dies, replace'),
  name: anyName,
  /** An event after a step of the command. Without a name it affects the command's own machine. */
  meanwhile: fc.record({
    after: fc.constantFrom('silent', 'drain', 'backup', 'quarantine', 'leave-etcd', 'reset', 'delete-node', 'no step'),
    what: fc.constantFrom('dies', 'returns', 'broken off'),
    name: fc.option(anyName, { freq: 2 }),
  }),
});
type Turn = typeof anyTurn extends fc.Arbitrary<infer One> ? One : never;

const reached = new Set<string>();

/** Runs `node replace`. Of the install, only the gates are real. */
const replaceOn =
  (rack: InMemoryRack, twins: string[]): InMemoryCommand =>
  async (open, entry, options) => {
    const { name } = entry;
    const early = await vacateSlot(open, entry, options);
    if (early !== undefined || open.memory.installOf(name).isConfirmed || !rack.machine(name).isOn) return early;
    const members = rack.spec.machines.filter((one) => one.role === 'controlplane' && one !== entry);
    const gates = [
      etcdHealthGate({
        what: name,
        queryEtcd: (signal) => open.cluster.etcdCluster(members, signal),
        clock: rack.clock,
      }),
    ];
    const step = { id: installStepId(name), title: '', after: [], timeout: minutes(1), check: async () => done, gates };
    const answer = await evaluateGates(withPredecessorGates(open, [step])[0]?.gates ?? [], undefined, options.stop);
    if (answer.kind === 'stop') throw answer.fault;
    if (answer.kind === 'wait') return { kind: 'interrupted' };
    // A machine that is off and not quarantined could return unnoticed.
    for (const { config, isOn, mac } of rack.machines.all)
      if (config?.name === name && (isOn || open.memory.findRemoved([mac]) === undefined)) twins.push(mac);
    await rack.install(name);
    reached.add('installed');
    return undefined;
  };

async function live(controlPlanes: number, turns: readonly Turn[]): Promise<void> {
  const rack = await InMemoryRack.start({ controlPlanes });
  const { machines } = rack;
  const befall = (what: string, name: string) => {
    for (const one of machines.all.filter(({ config }) => config?.name === name))
      if (what.startsWith('dies')) machines.off(one);
      else if (what === 'returns' && !one.isOn) machines.boot(one);
  };
  for (const { what, name, meanwhile } of turns) {
    befall(what, name);
    if (what === 'dies' || what === 'returns') continue;
    const isRemoval = what.endsWith('remove');
    if (!isRemoval && rack.machine(name).config !== undefined) rack.assignSpare(name);
    const wipes = () => machines.all.filter((one) => !isRemoval || one !== rack.machine(name)).map((one) => one.wipes);
    const before = { wipes: wipes(), members: machines.etcd.listed.filter(({ hostname }) => hostname !== name) };
    const twins: string[] = [];
    const outcome = await rack.run(isRemoval ? leaveCluster : replaceOn(rack, twins), name, (step, leave) => {
      if (!step.startsWith(meanwhile.after)) return;
      if (meanwhile.what === 'broken off') leave();
      else befall(meanwhile.what, meanwhile.name ?? name);
    });
    reached.add(outcome);
    if (rack.machine(name).wipes > 0) reached.add('wiped');
    const { unsafeRemovals, replacedMembers, listed } = machines.etcd;
    expect({ unsafeRemovals, replacedMembers, twins, wipes: wipes() }).toEqual({
      unsafeRemovals: 0,
      replacedMembers: 0,
      twins: [],
      wipes: before.wipes,
    });
    expect(listed).toEqual(expect.arrayContaining(before.members));
    if (isRemoval && outcome === 'done') expect(listed.map(({ hostname }) => hostname)).not.toContain(name);
  }
}

it('no sequence of failures, returns, removals and replacements loses quorum, duplicates a name or wipes an unconfirmed machine', async () => {
  const turns = fc.array(anyTurn, { minLength: 1, maxLength: 10, size: 'max' });
  const numRuns = process.env['RACKWRIGHT_EVERY_RECORD'] === '1' ? 5000 : 300;
  await fc.assert(fc.asyncProperty(fc.constantFrom(3, 5), turns, live), { numRuns, seed: 15 });
  const ends = ['installed', 'wiped', 'interrupted', 'installer/quorum-in-danger', 'agent/predecessor-runs'];
  expect([...reached]).toEqual(expect.arrayContaining(ends));
});
