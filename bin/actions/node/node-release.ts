import type { ExitCode } from '../../../core/fault.ts';
import { describeRemoval, ensureMachine, rackMemory } from '../../../rack/index.ts';
import { SharedJournal } from '../../../rack/shared/shared-journal.ts';
import { withoutSharedState } from '../../../rack/shared/state-store.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { sharedStoreOf } from '../../session/rack/shared-store.ts';
import { withJournal } from '../../session/rack/with-journal.ts';
import type { World } from '../../session/world.ts';

export interface ReleaseFlags {
  readonly reason: string;
  readonly mac?: string;
  readonly state?: string;
}

export const nodeRelease = (path: string, machine: string, flags: ReleaseFlags, world: World) =>
  reportFaults(world, async (): Promise<ExitCode> => {
    const place = await loadRack(path, flags, world);
    const { rackFile, stateDirectory } = place;
    return withJournal<ExitCode>({ stateDirectory }, world, async (journal) => {
      const shared = new SharedJournal(journal, sharedStoreOf(place, world));
      const isShared = await shared.pull().then(() => true, withoutSharedState);
      const memory = rackMemory(journal);
      const removed = () => memory.removedMachines().filter(({ name }) => name === machine);
      const macs = memory.decideRelease(machine, flags.mac);
      // A held machine may no longer be in the rack file, or was never listed there because a class selected it.
      if (macs === undefined && removed().length === 0) ensureMachine(rackFile.spec, machine);
      if (macs === undefined) world.out.write(`${machine} is not held; nothing was changed.\n`);
      else {
        await memory.release(machine, flags.reason, macs);
        // Otherwise the next run publishes it.
        if (isShared) await shared.push().catch(withoutSharedState);
        const which = macs.length === 0 ? machine : `${machine} (${macs.join(', ')})`;
        world.out.write(`Released ${which}; it can boot from the network again.\n`);
      }
      for (const one of removed()) world.out.write(`${one.macs.join(', ')} is still held: ${describeRemoval(one)}\n`);
      return 0;
    });
  });
