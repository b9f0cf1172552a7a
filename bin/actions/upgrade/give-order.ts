import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { ensureMachine, giveOrder, type Order, readOrders, standingOrders } from '../../../rack/index.ts';
import { answer } from '../../session/printing/answer.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { readRackPlace } from '../../session/rack/read-rack-place.ts';
import type { World } from '../../session/world.ts';

export interface OrderFlags {
  readonly machine?: string;
  readonly reason?: string;
  readonly state?: string;
}

const nobodyWorks = defineFault<{ rack: string }>('bin/nobody-works', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `No run is active for ${rack} on this host`,
  state: () => 'Nothing was changed.',
  remedy: () => 'Run this command on the host where the run was started. rackwright watch shows the last run.',
});

/**
 * Stores a control request (pause, resume, abort, lock, unlock) where runs poll for it, and prints its effect. Throws
 * `bin/nobody-works`, or a fault if the machine is not in the rack file.
 */
export const tellRuns = (path: string, order: Order['order'], flags: OrderFlags, world: World): Promise<ExitCode> =>
  answer(world, async () => {
    const { rackFile, stateDirectory } = await readRackPlace(path, flags, world);
    const { machine = '', reason } = flags;
    const { files } = world;
    const pid = await world.writerOf(stateDirectory);
    const { paused, locked } = standingOrders(await readOrders(stateDirectory, files));
    if (order === 'abort' && pid === undefined) throw nobodyWorks({ rack: rackFile.spec.name });
    // A locked machine may have been removed from the rack file since, and must still be unlockable.
    if (order === 'lock' || (order === 'unlock' && !locked.has(machine))) ensureMachine(rackFile.spec, machine);
    const isSo = (order === 'resume' && paused === undefined) || (order === 'unlock' && !locked.has(machine));
    if (!isSo) {
      await files.makeDirectory(stateDirectory, 0o700);
      await giveOrder(stateDirectory, orderOf(order, machine, reason), world);
    }
    const whose = pid === undefined ? 'The next run' : `The active run (pid ${pid})`;
    printLines(world, [isSo ? unchanged[order] : sentences[order](whose, machine)]);
    return 0;
  });

function orderOf(order: Order['order'], machine: string, reason: string | undefined): Order {
  if (order === 'lock') return { order, machine, reason: reason ?? '' };
  if (order === 'unlock') return { order, machine };
  return order === 'pause' && reason !== undefined ? { order, reason } : { order };
}

const unchanged = {
  ...{ pause: '', abort: '', lock: '' },
  resume: 'Operations are not paused; nothing was changed.',
  unlock: 'The machine is not locked; nothing was changed.',
} as const;

const sentences: Readonly<Record<Order['order'], (whose: string, machine: string) => string>> = {
  pause: (whose) => `${whose} will start nothing new until rackwright resume; machines in progress will finish.`,
  resume: (whose) => `${whose} will continue.`,
  abort: (whose) => `${whose} will stop at its next safe point and print how to resume.`,
  lock: (_, machine) => `Locked ${machine}. No operation will change it until rackwright unlock ${machine}.`,
  unlock: (_, machine) => `Unlocked ${machine}.`,
};
