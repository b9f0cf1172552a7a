import { renderServiceInstance } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { writeManifests } from '../../session/rack/write-manifests.ts';
import type { World } from '../../session/world.ts';

export interface ServiceNewFlags {
  readonly tenant: string;
  readonly set?: ReadonlyMap<string, string>;
  readonly out?: string;
}

export const serviceNew = (
  kind: string,
  name: string,
  path: string,
  { tenant, set: values = new Map(), out }: ServiceNewFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec } = (await loadRack(path, {}, world)).rackFile;
    return writeManifests(renderServiceInstance({ kind, name, tenant, values }, spec), out, world);
  });
