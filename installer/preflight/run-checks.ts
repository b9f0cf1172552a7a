import type { Rack } from '../../core/machines/rack.ts';
import { type CheckResult, isBlocking } from '../../core/plan/check-result.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isReservedBy, resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { machineChecks } from './catalog.ts';
import type { MachineSubject } from './check.ts';
import type { Override } from './override.ts';
import type { Probes } from './probes/probes.ts';
import { rackChecks } from './rack-checks.ts';

export interface CheckInput {
  readonly spec: RackSpec;
  readonly rack: Rack;
  readonly probes: Probes;
  readonly overrides: readonly Override[];
  /** This computer's time, in milliseconds since 1970. */
  readonly now: number;
}

/** Evaluates the preflight checks of the whole rack. Pure. */
export const checkRack = ({ spec, rack, probes, overrides }: CheckInput): readonly CheckResult[] =>
  rackChecks.map(({ id, evaluate }) =>
    withOverride({ check: id, ...evaluate({ spec, rack, probes: probes.rack }) }, overrides),
  );

/** Evaluates the preflight checks of one machine. Pure. */
export function checkMachine(name: string, { spec, rack, probes, overrides, now }: CheckInput): readonly CheckResult[] {
  const entry = spec.machines.find((one) => one.name === name);
  if (entry === undefined) return [];
  const resolution = resolveMachine(entry, spec, rack);
  const machine =
    resolution.kind === 'found'
      ? resolution.machine
      : [...rack.machines.values()].find((one) => isReservedBy(entry, one));
  const subject: MachineSubject = {
    spec,
    entry,
    rack,
    ...(machine === undefined ? {} : { machine }),
    ...(machine?.talos === undefined ? {} : { talos: machine.talos }),
    probes: probes.machines.get(name) ?? {},
    now,
  };
  return machineChecks.map(({ id, isFinal = false, evaluate }) =>
    withOverride({ check: id, machine: name, ...evaluate(subject) }, isFinal ? [] : overrides),
  );
}

/** Describes the blocking results, each with its check id: `cpu: It has 1 core; …`. */
export const describeBlockers = (results: readonly CheckResult[]): readonly string[] =>
  results.filter(isBlocking).map(({ check, says }) => `${check}: ${says}`);

function withOverride(result: CheckResult, overrides: readonly Override[]): CheckResult {
  if (result.status !== 'fail') return result;
  const found = overrides.findLast(
    ({ check, machine }) => check === result.check && (machine === undefined || machine === result.machine),
  );
  return found === undefined ? result : { ...result, override: found.reason };
}
