import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { NetbootOnce } from '../../../pxe/index.ts';
import { describeRemoval, rackMemory } from '../../../rack/index.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { withJournal } from '../../session/rack/with-journal.ts';
import type { World } from '../../session/world.ts';

const machineUnknown = defineFault<{ machine: string; known: readonly string[] }>('bin/netboot-machine-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ machine }) => `Machine ${machine} not found in the rack file`,
  state: () => 'Nothing was changed.',
  remedy: ({ known }) => `Known machines: ${known.join(', ')}.`,
});

const machineRemoved = defineFault<{ machine: string; why: string }>('bin/netboot-machine-removed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ machine, why }) => `Cannot network-boot ${machine}: ${why}`,
  state: () => 'Nothing was changed.',
  remedy: () => 'Complete those steps, then retry.',
});

export interface NetbootFlags {
  readonly dryRun?: boolean;
  readonly state?: string;
}

export const netbootOnce = (path: string, machine: string, flags: NetbootFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, () => requestNetboot(path, machine, flags, world));

async function requestNetboot(path: string, machine: string, flags: NetbootFlags, world: World): Promise<ExitCode> {
  const { rackFile, stateDirectory } = await loadRack(path, flags, world);
  const known = rackFile.spec.machines.map(({ name }) => name);
  if (!known.includes(machine)) throw machineUnknown({ machine, known });
  await world.files.makeDirectory(stateDirectory, 0o700);
  return withJournal({ stateDirectory, readOnly: flags.dryRun === true }, world, async (journal) => {
    const memory = rackMemory(journal);
    if (!memory.installOf(machine).isConfirmed) {
      const removed = memory.removedMachines().find(({ name }) => name === machine);
      if (removed !== undefined) throw machineRemoved({ machine, why: describeRemoval(removed) });
      printLines(world, [
        `${machine} is not installed, so it already boots Talos from the network. Nothing was changed.`,
      ]);
      return 0;
    }
    const once = new NetbootOnce(journal);
    if (once.isRequested(machine)) {
      printLines(world, [`A network boot is already pending for ${machine}.`]);
      return 0;
    }
    if (flags.dryRun !== true) await once.request(machine);
    printLines(world, [
      `${machine} will boot Talos from the network on its next boot request, then from disk again. Nothing is wiped.`,
    ]);
    return flags.dryRun === true ? 2 : 0;
  });
}
