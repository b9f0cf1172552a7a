import { defineFault, type ExitCode } from '../../../core/fault.ts';
import {
  type ControlRequest,
  controlStateOf,
  ensureMachine,
  issueControlRequest,
  readControlRequests,
} from '../../../rack/index.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface ControlFlags {
  readonly machine?: string;
  readonly reason?: string;
  readonly state?: string;
}

const noActiveRun = defineFault<{ rack: string }>('bin/nobody-works', {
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
export const controlRun = (
  path: string,
  request: ControlRequest['order'],
  flags: ControlFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { rackFile, stateDirectory } = await loadRack(path, flags, world);
    const { machine = '', reason } = flags;
    const { files } = world;
    const pid = await world.writerOf(stateDirectory);
    const { paused, locked } = controlStateOf(await readControlRequests(stateDirectory, files));
    if (request === 'abort' && pid === undefined) throw noActiveRun({ rack: rackFile.spec.name });
    // A locked machine may have been removed from the rack file since, and must still be unlockable.
    if (request === 'lock' || (request === 'unlock' && !locked.has(machine))) ensureMachine(rackFile.spec, machine);
    const isNoOp = (request === 'resume' && paused === undefined) || (request === 'unlock' && !locked.has(machine));
    if (!isNoOp) {
      await files.makeDirectory(stateDirectory, 0o700);
      await issueControlRequest(stateDirectory, buildRequest(request, machine, reason), world);
    }
    const runName = pid === undefined ? 'The next run' : `The active run (pid ${pid})`;
    printLines(world, [isNoOp ? unchanged[request] : confirmations[request](runName, machine)]);
    return 0;
  });

function buildRequest(request: ControlRequest['order'], machine: string, reason: string | undefined): ControlRequest {
  if (request === 'lock') return { order: request, machine, reason: reason ?? '' };
  if (request === 'unlock') return { order: request, machine };
  return request === 'pause' && reason !== undefined ? { order: request, reason } : { order: request };
}

const unchanged = {
  ...{ pause: '', abort: '', lock: '' },
  resume: 'Operations are not paused; nothing was changed.',
  unlock: 'The machine is not locked; nothing was changed.',
} as const;

const confirmations: Readonly<Record<ControlRequest['order'], (runName: string, machine: string) => string>> = {
  pause: (runName) => `${runName} will start nothing new until rackwright resume; machines in progress will finish.`,
  resume: (runName) => `${runName} will continue.`,
  abort: (runName) => `${runName} will stop at its next safe point and print how to resume.`,
  lock: (_, machine) => `Locked ${machine}. No operation will change it until rackwright unlock ${machine}.`,
  unlock: (_, machine) => `Unlocked ${machine}.`,
};
