import { defineFault, type ExitCode, faultFrom } from '../../../core/fault.ts';
import {
  type ControlRequest,
  controlStateOf,
  ensureMachine,
  issueControlRequest,
  readControlRequests,
} from '../../../rack/index.ts';
import { abortSharedRun, syncControl } from '../../../rack/shared/shared-control.ts';
import { withoutSharedState } from '../../../rack/shared/state-store.ts';
import { printable } from '../../../ui/index.ts';
import { plainStyleOf, printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { activeRunPid } from '../../session/rack/lock-rack.ts';
import { findRemoteRun, sharedStoreOf } from '../../session/rack/shared-store.ts';
import type { World } from '../../session/world.ts';

export interface ControlFlags {
  readonly machine?: string;
  readonly reason?: string;
  readonly state?: string;
}

const noActiveRun = defineFault<{ rack: string }>('bin/nobody-works', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `No active run was found for ${rack}`,
  state: () => 'Nothing was changed.',
  remedy: () =>
    'rackwright watch shows the last run. If Kubernetes is down, run this command on the host where the run was started.',
});

/**
 * Stores a control request (pause, resume, abort, lock, unlock) in the state directory and in the cluster, and prints its effect. Throws
 * `bin/nobody-works`, or a fault if the machine is not in the rack file.
 */
export const controlRun = (
  path: string,
  request: ControlRequest['order'],
  flags: ControlFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadRack(path, flags, world);
    const { rackFile, stateDirectory } = place;
    const { machine = '', reason } = flags;
    const { files } = world;
    const store = sharedStoreOf(place, world);
    await files.makeDirectory(stateDirectory, 0o700);
    let failure: string | undefined;
    const shared = async <T>(exchange: () => Promise<T>) =>
      failure === undefined
        ? exchange().catch((thrown: unknown) => {
            withoutSharedState(thrown);
            failure = faultFrom(thrown).message;
            return undefined;
          })
        : undefined;
    const sync = () => shared(() => syncControl(store, place, files));
    // Aborting a local run does not wait for Kubernetes.
    const localPid = await activeRunPid(stateDirectory, world);
    if (request !== 'abort') await sync();
    const found = localPid === undefined ? await shared(() => findRemoteRun(store, stateDirectory, world)) : undefined;
    const remote = found?.isActive === true ? found.run : undefined;
    const pid = remote === undefined ? await world.writerOf(stateDirectory) : undefined;
    const { paused, locked } = controlStateOf(await readControlRequests(stateDirectory, files));
    if (request === 'abort' && pid === undefined && remote === undefined)
      throw noActiveRun({ rack: rackFile.spec.name });
    // A locked machine may have been removed from the rack file since, and must still be unlockable.
    if (request === 'lock' || (request === 'unlock' && !locked.has(machine))) ensureMachine(rackFile.spec, machine);
    const isNoOp = (request === 'resume' && paused === undefined) || (request === 'unlock' && !locked.has(machine));
    if (request === 'abort' && remote !== undefined) await abortSharedRun(store, remote.id);
    else if (!isNoOp) {
      await issueControlRequest(stateDirectory, buildRequest(request, machine, reason), world);
      if (request !== 'abort') await sync();
    }
    const active = remote === undefined ? pid && `(pid ${pid})` : `on ${remote.host}`;
    const runName = active === undefined ? 'The next run' : `The active run ${active}`;
    printLines(world, [isNoOp ? unchanged[request] : confirmations[request](runName, machine)]);
    if (failure !== undefined) {
      const warning = `the cluster was not reached, so this applies only to this computer until its next run: ${failure}`;
      world.err.write(`warning: ${printable(warning, plainStyleOf(world))}\n`);
    }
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
