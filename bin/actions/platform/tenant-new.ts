import { renderTenant } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { writeManifests } from '../../session/rack/write-manifests.ts';
import type { World } from '../../session/world.ts';

export interface TenantNewFlags {
  readonly cpu: string;
  readonly memory: string;
  readonly storage?: string;
  readonly parent?: string;
  readonly out?: string;
}

export const tenantNew = (
  name: string,
  path: string,
  { out, ...options }: TenantNewFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec } = (await loadRack(path, {}, world)).rackFile;
    return writeManifests(renderTenant({ name, ...options }, spec), out, world);
  });
