import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import { evaluateGates } from '../../core/plan/gate.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { machineChecks } from '../preflight/catalog.ts';
import { healthySpec, machineSubject, now, observationOf, rackOf } from '../preflight/testing/healthy-rack.ts';
import { installGates } from './install-gates.ts';
import type { PlannedFacts } from './planned-facts.ts';

/** Evaluates the gates of cp-1 in the given state. In the plan it was healthy, with an empty disk. */
function evaluate(talos: Partial<TalosObservation> = {}, planned: Partial<PlannedFacts> = {}) {
  // A Talos API at a local address where nothing listens.
  const found = observationOf(1, { ...talos, address: '127.99.250.1' });
  const rack = rackOf(found, observationOf(2), observationOf(3), observationOf(4));
  const open = {
    options: { rackFile: { spec: healthySpec } },
    watch: { rack: () => rack },
    ports: { clock: { now: () => new Date(now), monotonic: () => 0 }, network: { interfaces: () => [] } },
  } as unknown as OpenRack;
  const facts = {
    checks: [],
    overrides: [],
    certificates: new Map([['cp-1', 'print-1']]),
    contents: new Map([['cp-1', 'nothing']]),
    ...planned,
  };
  return evaluateGates(installGates(healthySpec.machines[0]!, facts, open), found, new AbortController().signal);
}
const stopped = (code: string, message: unknown = expect.anything()) => ({
  kind: 'stop',
  fault: expect.objectContaining({ code, exitCode: 3, message }) as unknown,
});

const slow = { links: [{ ...observationOf(1).links[0]!, speedMbit: 100 }] };
const overrides = [{ check: 'link-speed', reason: 'lab' }];
const linkSpeed = machineChecks.find(({ id }) => id === 'link-speed')!;
const message = linkSpeed.evaluate(machineSubject({ talos: slow })).says;
const inPlan = (more: Partial<CheckResult>): readonly CheckResult[] => [
  { ...{ check: 'link-speed', machine: 'cp-1', status: 'fail', says: message }, ...more },
];

describe('installGates', () => {
  it('pass for a machine that is unchanged since the plan', async () => {
    expect(await evaluate()).toEqual({ kind: 'pass', overridden: [] });
  });

  it('repeat the preflight checks', async () => {
    expect(await evaluate(slow)).toMatchObject(
      stopped('installer/machine-unfit', mentioning('cp-1', 'link-speed', message)),
    );
  });

  it('wait for a pending check', async () => {
    const disks = [{ ...observationOf(1).disks[0]!, isUnprobed: true }];
    expect(await evaluate({ disks })).toMatchObject({
      kind: 'wait',
      reason: expect.stringContaining('install-disk-content') as string,
    });
  });

  it('apply an override to a check that failed in the plan, but not to a new failure', async () => {
    const passed = inPlan({ status: 'pass', says: 'eno1 runs.' });
    expect(await evaluate(slow, { overrides, checks: passed })).toMatchObject(stopped('installer/machine-unfit'));
  });

  it.each([
    ['record an overridden result that was not in the plan', 'another result', 1],
    ['do not record it twice', message, 0],
  ])('%s', async (_what, said, kept) => {
    const answer = await evaluate(slow, { overrides, checks: inPlan({ says: said, override: 'lab' }) });
    const overridden = [{ check: 'link-speed', says: message, reason: 'lab' }].slice(0, kept);
    expect(answer).toEqual({ kind: 'pass', overridden });
  });

  it('stop when the disk contents changed since the plan, unless an earlier run started the install', async () => {
    const disks = [{ ...observationOf(1).disks[0]!, signatures: ['xfs on nvme0n1p1'] }];
    expect(await evaluate({ disks })).toMatchObject(
      stopped('installer/disk-content-changed', mentioning('/dev/nvme0n1', 'cp-1', 'xfs', 'nvme0n1p1')),
    );
    expect(await evaluate({ disks }, { contents: new Map() })).toMatchObject({ kind: 'pass' });
    expect(await evaluate({ disks }, { contents: new Map([['cp-1', 'xfs on nvme0n1p1']]) })).toMatchObject({
      kind: 'pass',
    });
  });

  it('stop when the certificate was not in the plan or differs from it', async () => {
    expect(await evaluate({}, { certificates: new Map() })).toMatchObject(
      stopped('installer/fingerprint-changed', mentioning('cp-1', 'print-1')),
    );
    expect(await evaluate({ fingerprint: 'other' })).toMatchObject(
      stopped('installer/fingerprint-changed', mentioning('cp-1', 'print-1', 'other')),
    );
  });
});
