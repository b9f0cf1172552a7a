import { describe, expect, it } from 'vitest';
import type { StepHistory } from '../../core/plan/step.ts';
import { decodeMachineHistory } from '../../rack/memory/machine-history.ts';
import { type DisksToWrite, disksToWrite, viewPlan } from '../../rack/run/view-plan.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { healthySpec, mac, observationOf, rackOf } from '../preflight/testing/healthy-rack.ts';
import { comparePlans } from './compare-plans.ts';
import { factsOf } from './plan-facts.ts';
import type { PlanFile } from './plan-file.ts';

const spec = healthySpec;
const untouched: StepHistory = { uncertain: false, confirmed: false };
const startedOn = (disk: string): StepHistory => ({ uncertain: true, confirmed: false, memory: { disk } });
const memoryOf = (pasts: Readonly<Record<string, StepHistory>> = {}) => ({
  installOf: (machine: string) => decodeMachineHistory(pasts[`install/${machine}`] ?? untouched),
});

async function prepare(rack = rackOf(...[1, 2, 3, 4].map((at) => observationOf(at))), pasts = {}) {
  const disks: DisksToWrite = disksToWrite(spec, rack, memoryOf(pasts));
  const view = await viewPlan({ spec, rack, disks, checks: [], blocked: new Map() }, []);
  return { rack, view, disks };
}

async function save(): Promise<Pick<PlanFile, 'facts' | 'plan'>> {
  const { rack, view } = await prepare();
  return { facts: factsOf(spec, rack), plan: view };
}

describe('comparePlans', () => {
  it('treats plans as equal regardless of the order of MAC addresses', async () => {
    const saved = await save();
    const prepared = await prepare();
    expect(await comparePlans(saved, { spec, memory: memoryOf(), now: prepared })).toEqual([]);
    const double = { name: 'eno2', mac: mac(21), isUp: true, isPhysical: true };
    const links = [...observationOf(1).links, double];
    const others = [2, 3, 4].map((at) => observationOf(at));
    const [one, other] = await Promise.all(
      [links, links.toReversed()].map((some) => prepare(rackOf(observationOf(1, { links: some }), ...others))),
    );
    expect(other?.view.digest).toBe(one?.view.digest);
  });

  it('refuses a plan with another digest even if all facts are equal', async () => {
    const saved = await save();
    const prepared = await prepare();
    const changes = await comparePlans(
      { ...saved, plan: { ...saved.plan, digest: 'f'.repeat(64) } },
      { spec, memory: memoryOf(), now: prepared },
    );
    expect(changes).toEqual([mentioning('f'.repeat(64), saved.plan.digest)]);
    const upgraded = { ...spec, talos: { ...spec.talos, version: 'v1.13.10' } };
    expect(await comparePlans(saved, { spec: upgraded, memory: memoryOf(), now: prepared })).toMatchObject([
      mentioning(saved.plan.digest),
    ]);
  });

  it('lets an interrupted run resume although its first machines have changed', async () => {
    const saved = await save();
    const pasts = { 'install/cp-1': startedOn('serial S1'), 'install/cp-2': startedOn('serial S2') };
    const running = observationOf(1, { mode: 'configured', stage: 'running', systemDisk: 'nvme0n1' });
    const prepared = await prepare(rackOf(running, ...[2, 3, 4].map((at) => observationOf(at))), pasts);
    expect(await comparePlans(saved, { spec, memory: memoryOf(pasts), now: prepared })).toEqual([]);
  });

  it('refuses when an install has started on a disk other than the planned one', async () => {
    const saved = await save();
    const pasts = { 'install/cp-1': startedOn('serial S9') };
    const prepared = await prepare(undefined, pasts);
    expect(await comparePlans(saved, { spec, memory: memoryOf(pasts), now: prepared })).toHaveLength(1);
  });

  it('reports a changed fact instead of the digest', async () => {
    const saved = await save();
    const prepared = await prepare(
      rackOf(observationOf(1, { fingerprint: 'x' }), ...[2, 3, 4].map((at) => observationOf(at))),
    );
    expect(await comparePlans(saved, { spec, memory: memoryOf(), now: prepared })).toEqual([
      mentioning('cp-1', 'print-1', 'x'),
    ]);
  });
});
