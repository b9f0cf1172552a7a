import type { ExitCode } from '../../../core/fault.ts';
import type { MachineListReport } from '../../../core/machines/machine-report.ts';
import { safeJson } from '../../../core/values/safe-json.ts';
import { withStandardFields } from '../../../core/values/standard-fields.ts';
import { printable, renderDocument, renderMachineTable } from '../../../ui/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { plainStyleOf } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { watchList } from '../../session/printing/watch-list.ts';
import { collectMachines } from '../../session/rack/collect-machines.ts';
import type { CollectFlags } from '../../session/rack/rack-flags.ts';
import type { World } from '../../session/world.ts';

export interface GetFlags extends CollectFlags {
  readonly output: ListOutput;
  readonly watch: boolean;
}

export const getMachines = (path: string | undefined, flags: GetFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const poll = async () => {
      const list = await showProgress(world, 'Reading machines', (onProgress) =>
        collectMachines(path, flags, world, onProgress),
      );
      return render(list, flags, world);
    };
    if (flags.watch) await watchList(world, poll);
    else for (const part of await poll()) world.out.write(`${part}\n`);
    return 0;
  });

/** Renders the list in parts, so that `--watch` can reprint only those that changed. */
async function render(list: MachineListReport, { output, watch }: GetFlags, world: World): Promise<readonly string[]> {
  const style = plainStyleOf(world);
  switch (output) {
    case 'json':
      return watch
        ? list.items.map((item) => safeJson(withStandardFields(item)))
        : [safeJson(withStandardFields(list), 2)];
    case 'yaml':
      return watch
        ? Promise.all(list.items.map(async (item) => `---\n${(await renderDocument(item, 'yaml')).trimEnd()}`))
        : [(await renderDocument(list, 'yaml')).trimEnd()];
    case 'name':
      return list.items.map(({ name, identity }) => `machine/${name ?? identity}`);
    case 'table':
    case 'wide': {
      for (const { address, reason } of list.unidentified) {
        world.err.write(`${printable(`${address}: ${reason}`, style)}\n`);
      }
      if (list.items.length === 0) {
        world.err.write('No machines found. Boot one, or search with --address or --scan.\n');
        return [];
      }
      return renderMachineTable(list.items, { ...style, isWide: output === 'wide' });
    }
  }
}
