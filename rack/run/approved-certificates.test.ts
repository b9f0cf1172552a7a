import { describe, expect, it } from 'vitest';
import type { JournalRecord } from '../../core/journal/journal-entry.ts';
import { inMaintenance } from '../../core/machines/in-maintenance.fixture.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { emptyRack, observe } from '../../core/machines/rack.ts';
import type { PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import type { StepHistory } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseMac } from '../../core/values/mac-address.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { newCertificates, viewProofs } from './approved-certificates.ts';

const mac = parseMac('52:54:00:00:00:01')!;
const planned: PlannedMachine = {
  name: 'cp-1',
  role: 'controlplane',
  from: '10.0.0.101',
  address: '10.0.0.11',
  macs: [mac],
  fingerprint: 'X',
};
const approval = (by: string, fingerprint: string): JournalRecord => ({
  ...{ type: 'plan.approved', plan: 'd', by, disks: {}, found: {}, settings: {} },
  certificates: { 'cp-1': fingerprint },
});

interface Case {
  readonly entry?: Partial<MachineSpec>;
  readonly trustedBecause?: string;
  readonly talos?: Partial<TalosObservation>;
  readonly past?: Partial<StepHistory>;
  readonly records?: readonly JournalRecord[];
}

function inspect({ entry = {}, trustedBecause, talos = {}, past = {}, records = [] }: Case) {
  const links = [{ name: 'eth0', mac, isUp: true, isPhysical: true }];
  const observation = { ...inMaintenance, address: '10.0.0.101', fingerprint: 'X', links, ...talos };
  const spec = {
    network: trustedBecause === undefined ? {} : { trustedBecause },
    machines: [{ name: 'cp-1', role: 'controlplane', mac, address: '10.0.0.11', ...entry }],
  } as unknown as RackSpec;
  const memory = rackMemory({
    entries: records.map((record) => ({ seq: 1, at: '', record, prev: '', hash: '' })),
    pastOf: () => ({ uncertain: false, confirmed: false, ...past }),
    append: async () => undefined,
  });
  const rack = observe(emptyRack, { kind: 'talos', observation });
  const plan: PlanView = { rack: 'lab', digest: 'd', machines: [planned], steps: [] };
  const view = viewProofs(plan, { spec, rack, memory });
  return { machine: view.machines[0], toApprove: newCertificates(view, memory) };
}

describe('machine identity verification', () => {
  it.each<[string, Case]>([
    ['proven', { talos: { mode: 'configured' } }],
    ['compared', { entry: { fingerprint: 'X' } }],
    ['compared', { records: [approval('prompt', 'X')], trustedBecause: 'lab' }],
    ['trusted', { trustedBecause: 'lab' }],
    ['claimed', {}],
    ['claimed', { entry: { fingerprint: 'Y' } }],
    ['claimed', { records: [approval('prompt', 'Y')] }],
    ['claimed', { records: [approval('flags', 'X')] }],
  ])('is %s: %j', (kind, some) => {
    expect(inspect(some).machine?.known?.kind).toBe(kind);
  });
});

describe('certificates that need approval', () => {
  it('are the unapproved ones, with unverified control planes listed separately', () => {
    expect(inspect({}).toApprove).toEqual({ fingerprints: { 'cp-1': 'X' }, changed: [], claimed: ['cp-1'] });
    expect(inspect({ records: [approval('flags', 'X')] }).toApprove.fingerprints).toEqual({});
    expect(inspect({ records: [approval('flags', 'Y')] }).toApprove).toMatchObject({
      changed: ['cp-1'],
      claimed: ['cp-1'],
    });
    expect(inspect({ trustedBecause: 'lab' }).toApprove.claimed).toEqual([]);
  });

  it('include a machine that may not have received its config, and exclude machines that get none', () => {
    const started = { uncertain: true, memory: { bootMark: inMaintenance.bootMark } };
    expect(inspect({ past: started }).toApprove.claimed).toEqual(['cp-1']);
    expect(inspect({ past: { ...started, memory: { bootMark: 'before' } } }).toApprove.fingerprints).toEqual({});
    expect(inspect({ past: { confirmed: true } }).machine).not.toHaveProperty('fingerprint');
  });
});
