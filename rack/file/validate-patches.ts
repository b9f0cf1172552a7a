import type { SourceLocation } from '../../core/fault.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { checkPatches, type RefusedPatch } from '../../talos/index.ts';
import { maintenanceProblems } from './check-maintenance-configs.ts';
import { platformConflicts } from './platform-conflicts.ts';

/** The source text of a config patch, inline in the rack file or in a separate file. */
export interface PatchText {
  readonly file: string;
  readonly lines: readonly string[];
  /** Line of the file on which the patch starts. */
  readonly firstLine: number;
  /** Path of an inline patch in the rack file. */
  readonly path: string;
}

interface Problem {
  readonly place: SourceLocation;
  readonly message: string;
}

/**
 * Validates the patches and maintenance configs of a rack file for each machine that they apply to. `sources` is keyed
 * by the patch's path in the rack file, and `place` resolves a path to its location.
 */
export function validatePatches(
  spec: RackSpec,
  sources: ReadonlyMap<string, PatchText>,
  place: (path: readonly PropertyKey[]) => SourceLocation,
): readonly Problem[] {
  const placeIn = (path: readonly PropertyKey[], line: number): SourceLocation => {
    const source = sources.get(place(path).path);
    return source === undefined ? place(path) : placeOf({ path: '', line }, source);
  };
  const refused = patchProblems(spec, sources);
  const machines = representativeMachines(spec).map(({ machine }) => machine);
  // A rejected patch leaves no config to check for conflicts.
  const conflicts = refused.length > 0 ? [] : platformConflicts(spec, machines);
  return [
    ...refused,
    ...conflicts.map((message) => ({ place: place(['platform']), message })),
    ...maintenanceProblems(spec, place, placeIn),
  ];
}

/** Reports each problem once, however many machines the patch applies to. */
function patchProblems(spec: RackSpec, sources: ReadonlyMap<string, PatchText>): Problem[] {
  const seen = new Set<string>();
  return representativeMachines(spec).flatMap(({ machine, index }) =>
    checkPatches(spec, machine).flatMap((refused) => {
      const source = sources.get(pathOf(refused, machine, index));
      if (source === undefined) throw new Error('a rejected patch has no source in the rack file');
      const problem = { place: placeOf(refused, source), message: refused.message };
      const key = JSON.stringify(problem);
      if (seen.has(key)) return [];
      seen.add(key);
      return [problem];
    }),
  );
}

/** Picks representative machines: those without their own patches differ only by role and class. */
function representativeMachines(spec: RackSpec): { machine: MachineSpec; index: number }[] {
  const kinds = new Set<string>();
  const named = spec.machines.flatMap((machine, index) => {
    const kind = `${machine.role} ${machine.class ?? ''}`;
    if ((machine.patches ?? []).length === 0 && kinds.has(kind)) return [];
    kinds.add(kind);
    return [{ machine, index }];
  });
  const chosen = Object.entries(spec.classes ?? {}).flatMap(([name, { selector, role, disk, network }]) => {
    if (selector === undefined || role === undefined || disk === undefined) return [];
    const machine: MachineSpec = { name: `${name}-1`, class: name, role, disk, network, address: spec.network.vip };
    return kinds.has(`${role} ${name}`) ? [] : [{ machine, index: -1 }];
  });
  return [...named, ...chosen];
}

function pathOf({ layer, index }: RefusedPatch, machine: MachineSpec, machineIndex: number): string {
  switch (layer) {
    case 'all':
      return `patches.all[${index}]`;
    case 'role':
      return `patches.${machine.role}[${index}]`;
    case 'class':
      return `classes.${String(machine.class)}.patches[${index}]`;
    case 'machine':
      return `machines[${machineIndex}].patches[${index}]`;
  }
}

function placeOf({ path, line = 1 }: Pick<RefusedPatch, 'path' | 'line'>, source: PatchText): SourceLocation {
  const at = source.firstLine + line - 1;
  const column = (source.lines[at - 1] ?? '').search(/\S/) + 1;
  const where = [source.path, path].filter((part) => part !== '').join(' ');
  return { file: source.file, path: where, line: at, column: Math.max(column, 1) };
}
