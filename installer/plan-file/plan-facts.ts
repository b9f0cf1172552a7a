import type { Rack } from '../../core/machines/rack.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveDisk } from '../../rack/machines/matching/resolve-disk.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { foundOn } from '../../rack/run/approve-plan.ts';

/** The facts that a plan depends on, by machine and fact name. A change in any of them invalidates the plan. */
export type PlanFacts = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The current facts of each machine in the rack file. Pure. */
export function factsOf(spec: RackSpec, rack: Rack): PlanFacts {
  return Object.fromEntries(
    spec.machines.map((entry): readonly [string, Readonly<Record<string, string>>] => {
      const resolution = resolveMachine(entry, spec, rack);
      if (resolution.kind !== 'found') return [entry.name, { machine: resolution.kind }];
      const { macs, uuid, talos } = resolution.machine;
      const identity = { uuid: uuid ?? 'none', macs: macs.toSorted().join(' ') };
      if (talos === undefined) return [entry.name, { ...identity, mode: 'silent' }];
      if (talos.mode === 'configured') return [entry.name, { ...identity, mode: talos.mode }];
      const choice = resolveDisk(entry.disk, talos.disks);
      const disk =
        choice.kind === 'one' ? { disk: choice.id, 'on the disk': foundOn(choice.disk) } : { disk: choice.kind };
      return [entry.name, { ...identity, mode: talos.mode, certificate: talos.fingerprint ?? 'none', ...disk }];
    }),
  );
}

/**
 * Whether the plan writes each machine's disk. This can change when a preflight check starts or stops blocking. Pure.
 */
export const writesIn = ({ machines }: Pick<PlanView, 'machines'>): PlanFacts =>
  Object.fromEntries(
    machines.map(({ name, writes }) => [name, { 'its disk': writes === undefined ? 'left alone' : 'to be written' }]),
  );

/** Describes each changed fact: `cp-1: disk was serial A and is serial B`. */
export function changedFacts(before: PlanFacts, now: PlanFacts): readonly string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(now)])].flatMap((name) => {
    const [then, today] = [before[name] ?? {}, now[name] ?? {}];
    return [...new Set([...Object.keys(then), ...Object.keys(today)])]
      .filter((fact) => then[fact] !== today[fact])
      .map((fact) => `${name}: ${fact} was ${then[fact] ?? 'not there'} and is ${today[fact] ?? 'not there'}`);
  });
}
