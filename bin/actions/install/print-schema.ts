import type { ExitCode } from '../../../core/fault.ts';
import { rackJsonSchema } from '../../../rack/index.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import type { World } from '../../session/world.ts';

export const printSchema = (world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    world.out.write(`${JSON.stringify(rackJsonSchema(), undefined, 2)}\n`);
    return 0;
  });
