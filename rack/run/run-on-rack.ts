import type { Emit } from '../../core/event.ts';
import { type ExitCode, faultFrom } from '../../core/fault.ts';
import type { Plan } from '../../core/plan/step.ts';
import { hasBootImage } from '../../core/rack-spec/keys/boot.ts';
import type { Millis } from '../../core/values/millis.ts';
import { requireRole, rolesFor } from '../access/require-role.ts';
import { servesInstalledMachines } from '../boots/boot-server-switch.ts';
import { RunPublisher } from '../shared/publish-run.ts';
import { completeRackFile } from './complete-rack-file.ts';
import { detectCluster } from './detect-cluster.ts';
import { detectVolumes } from './detect-volumes.ts';
import { type OpenRack, openRack, type RackOptions, type RackPorts } from './open-rack.ts';
import { describeOutcome, describeStop, type RunOutcome } from './run-outcome.ts';
import { startRun } from './start-run.ts';

/** What one command does with a rack. */
export interface RackJob {
  /** The steps that it may run. `--retry` accepts the `once` steps among them. */
  readonly steps: (rack: OpenRack) => Promise<Plan>;
  /** Selects the settings that must be unchanged since the first install. By default none. */
  readonly isFixed?: (path: string) => boolean;
  /**
   * Overrides when the boot server runs. By default the job starts it (`OpenRack.bootServer`) before it network-boots a
   * machine, unless installed machines depend on it for their reboots.
   */
  readonly servesBoots?: 'always' | 'never';
  /** The job depends on whether volumes are known to work. */
  readonly readsVolumes?: true;
  /** The job issues no certificate and installs nothing, so an os:admin talosconfig can replace the cluster secrets. */
  readonly acceptsTalosconfig?: true;
  readonly work: (rack: OpenRack) => Promise<RunOutcome>;
}

/**
 * Runs a command on a rack: adds class-selected machines, opens the rack, journals the start, runs the
 * job and closes everything. `jobOf` receives the options with the completed rack file. `chooseWithin` is how long to
 * wait for machines that classes select; if absent, only earlier selections are used. Never throws: the outcome is
 * reported by the `run.finished` event and the exit code.
 */
export async function runOnRack<Options extends RackOptions>(
  options: Options,
  ports: RackPorts,
  jobOf: (options: Options) => RackJob,
  chooseWithin?: Millis,
): Promise<ExitCode> {
  const { command, stateDirectory } = options;
  const machines = options.rackFile.spec.machines.map(({ name, role }) => ({ name, role }));
  const started = { type: 'run.started', command, rack: options.rackFile.spec.name, machines } as const;
  const publisher = new RunPublisher(started, stateDirectory, ports);
  const emit: Emit = (event) => {
    options.emit(event);
    publisher.note(event);
  };
  const work = async (): Promise<RunOutcome> => {
    const rackFile = await completeRackFile(options, ports, chooseWithin);
    if (rackFile === 'interrupted') return { kind: 'interrupted' };
    const complete = { ...options, rackFile, emit };
    return workOn(complete, ports, jobOf(complete), publisher);
  };
  const last = await work().then(
    (outcome) => describeOutcome(outcome, options.resumeCommand),
    (thrown: unknown) => describeStop(faultFrom(thrown)),
  );
  emit(last);
  await publisher.close();
  return last.exitCode;
}

async function workOn(
  options: RackOptions,
  ports: RackPorts,
  job: RackJob,
  publisher: RunPublisher,
): Promise<RunOutcome> {
  const { steps, work, isFixed, servesBoots } = job;
  const rack = await openRack(job.acceptsTalosconfig ? options : { ...options, talosconfig: undefined }, ports);
  publisher.connect({ store: rack.store, id: rack.run, hasCluster: rack.memory.hasCluster });
  let leave: (() => Promise<void>) | undefined;
  try {
    if (rack.secrets.login() !== undefined) {
      const need = { rack: options.rackFile.spec.name, purpose: 'This operation', roles: rolesFor.admin };
      await requireRole(rack.secrets, need);
    }
    await detectCluster(rack);
    if (job.readsVolumes) await detectVolumes(rack);
    await startRun(rack, await steps(rack), isFixed);
    const boots =
      (servesBoots === 'always' && hasBootImage(options.rackFile.spec.boot)) || options.discoverFor !== undefined;
    leave = await rack.serve({ boots });
    if (!boots && servesBoots !== 'never') await serveInstalledMachines(rack);
    const outcome = await work(rack);
    await rack.journal.append({ type: 'run.ended', outcome: outcome.kind });
    return outcome;
  } finally {
    await leave?.();
    await rack.close();
  }
}

/** Serves machines that reboot during the run, if the rack file says that they use the boot server and this host can. */
async function serveInstalledMachines({ bootServer, options }: OpenRack): Promise<void> {
  if (options.readOnly || !servesInstalledMachines(options.rackFile.spec)) return;
  const failure = await bootServer.tryStart();
  if (failure === undefined) return;
  const reason = `The boot server is not running, so rebooting machines get no DHCP or boot reply from this computer: ${failure}`;
  options.emit({ type: 'plan.doubted', reason });
}
