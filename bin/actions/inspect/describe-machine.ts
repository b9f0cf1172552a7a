import type { ExitCode } from '../../../core/fault.ts';
import { selectMachine } from '../../../rack/index.ts';
import { renderDocument, describeMachine as renderMachine } from '../../../ui/index.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { collectMachines } from '../../session/rack/collect-machines.ts';
import type { CollectFlags } from '../../session/rack/rack-flags.ts';
import type { World } from '../../session/world.ts';
import { withBmcReport } from './with-bmc-report.ts';

export interface DescribeFlags extends CollectFlags {
  readonly output: 'text' | 'json' | 'yaml';
}

export const describeMachine = (
  wanted: string,
  path: string | undefined,
  flags: DescribeFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { items } = await showProgress(world, 'Reading machines', (onProgress) =>
      collectMachines(path, flags, world, onProgress),
    );
    const found = selectMachine(items, wanted);
    const machine =
      path === undefined
        ? found
        : await showProgress(world, 'Reading the BMC', () => withBmcReport(found, path, flags, world));
    if (flags.output !== 'text') world.out.write(await renderDocument(machine, flags.output));
    else for (const line of renderMachine(machine, plainStyleOf(world))) world.out.write(`${line}\n`);
    return 0;
  });
