import { resolve } from 'node:path';
import { settingWarnings, supportWarnings } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { plural } from '../../../core/values/plural.ts';
import { renderDocument } from '../../../ui/index.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface ValidateFlags {
  readonly output: 'text' | 'json' | 'yaml';
}

/**
 * Validates a rack file as `up` would. Referenced files that are missing, such as images that are not kept in git, are
 * reported but are not an error.
 */
export const validate = (path: string, { output }: ValidateFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { rackFile, directory } = await loadRack(path, { needsState: false }, world);
    const { spec } = rackFile;
    const missing: string[] = [];
    for (const name of filesOf(spec))
      if ((await world.files.mode(resolve(directory, name))) === undefined) missing.push(name);
    const count = (role: string) => spec.machines.filter((machine) => machine.role === role).length;
    const found = {
      apiVersion: 'rackwright.dev/v1alpha1',
      kind: 'RackFileReport',
      path,
      rack: spec.name,
      talos: spec.talos.version,
      kubernetes: spec.kubernetes.version,
      controlPlanes: count('controlplane'),
      workers: count('worker'),
      classes: Object.keys(spec.classes ?? {}),
      missingFiles: missing,
      warnings: [...(rackFile.warnings ?? []), ...supportWarnings(spec, world.clock.now()), ...settingWarnings(spec)],
    };
    if (output === 'json' || output === 'yaml') world.out.write(await renderDocument(found, output));
    else {
      const { rack, talos, kubernetes, controlPlanes, workers } = found;
      const what = `${plural(controlPlanes, 'control plane')}, ${plural(workers, 'worker')}, Talos ${talos}, Kubernetes ${kubernetes}`;
      printLines(world, [`${path} is valid: ${rack}, ${what}`]);
      printLines(world, [
        ...missing.map((name) => `  missing file: ${name}`),
        ...found.warnings.map((text) => `  warning: ${text}`),
      ]);
    }
    return 0;
  });

const filesOf = ({ boot, flux, machines }: RackSpec): readonly string[] =>
  [
    boot.uki.amd64,
    boot.uki.arm64,
    boot.assets?.certificate,
    boot.ipxe,
    boot.virtualMedia?.iso?.amd64,
    boot.virtualMedia?.iso?.arm64,
    ...machines.map((one) => one.boot?.iso),
    flux?.manifest,
  ].filter((name) => name !== undefined);
