import type { SourceLocation } from '../../core/fault.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { checkMaintenanceConfig } from '../../talos/index.ts';
import { maintenanceConfigOf } from './boot-settings.ts';

interface Problem {
  readonly place: SourceLocation;
  readonly message: string;
}

/**
 * Validates the maintenance configs of a rack file: first each entry on its own, located by `placeIn`, then the
 * combined config of each machine.
 */
export function maintenanceProblems(
  spec: RackSpec,
  place: (path: readonly PropertyKey[]) => SourceLocation,
  placeIn: (path: readonly PropertyKey[], line: number) => SourceLocation,
): Problem[] {
  const { version } = spec.talos;
  const problems: Problem[] = [];
  mapPatches(spec, (piece, path) => {
    if (!path.includes('maintenanceConfig')) return piece;
    for (const { document, path: key, line = 1, message } of checkMaintenanceConfig([piece], version)) {
      const what = key === '' ? document : `${document} ${key}`;
      problems.push({ place: placeIn(path, line), message: `${what} ${message}` });
    }
    return piece;
  });
  if (problems.length > 0) return problems;
  const seen = new Set<string | undefined>();
  // Machines without documents of their own share the config of their class.
  const isNew = (entry: MachineSpec) =>
    entry.maintenanceConfig !== undefined || (!seen.has(entry.class) && seen.add(entry.class));
  return spec.machines.flatMap((entry, index) =>
    (isNew(entry) ? checkMaintenanceConfig(maintenanceConfigOf(spec, entry), version) : [])
      .slice(0, 1)
      .map(({ document, message }) => ({
        place: place(['machines', index]),
        message: `its combined maintenance config is invalid: ${document} ${message}`,
      })),
  );
}
