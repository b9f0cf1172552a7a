import type { Emit } from '../../core/event.ts';
import type { RackState } from '../../core/rack-state.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { clusterAccess } from '../../rack/access/cluster-access.ts';
import { hasRole, rolesFor } from '../../rack/access/require-role.ts';
import type { RackOptions, RackPorts } from '../../rack/run/open-rack.ts';
import type { DrillPorts } from '../etcd/backup/drill/drill-restore.ts';
import { checkStatus, type StatusJob } from '../status/check-status.ts';
import type { ClusterFacts } from '../status/cluster-facts.ts';
import { checkDrift } from '../status/drift/check-drift.ts';
import { driftLines } from './drift-lines.ts';
import { notifyWebhook } from './notify-webhook.ts';
import { rackStateOf, withoutPlannedDowntime } from './rack-state-of.ts';
import { scheduleBackups } from './schedule-backups.ts';
import { watchCluster } from './watch-cluster.ts';

export interface AgentOptions {
  /** Loads the rack. It is called for each poll and each backup, so that changes take effect without a restart. */
  readonly load: () => Promise<{
    readonly job: StatusJob;
    readonly place: Pick<RackOptions, 'rackFile' | 'stateDirectory' | 'identityPath' | 'bucketLogin'>;
  }>;
  /** Receives the result of each poll. */
  readonly onState: (state: RackState, lines: readonly StatusLine[]) => void | Promise<void>;
  /** Lengthens the poll interval in a large rack. */
  readonly pollTimePerMachine?: Millis;
  readonly emit: Emit;
  readonly signal: AbortSignal;
}

export type AgentPorts = RackPorts & Pick<DrillPorts, 'inScratchFolder'>;

/** Interval between drift checks, which read the full machine config of every machine. */
const driftCheckInterval: Millis = minutes(60);

/**
 * Monitors the cluster and takes backups until the signal aborts. It takes no lock and changes nothing on any machine,
 * so it keeps running during an operation.
 */
export async function runAgent(
  { load, onState, pollTimePerMachine, emit, signal }: AgentOptions,
  ports: AgentPorts,
): Promise<void> {
  const { clock } = ports;
  let drift: readonly StatusLine[] = [];
  let comparedAt: Millis | undefined;
  let last: Awaited<ReturnType<typeof load>> | undefined;
  const poll = async () => {
    last = await load();
    const { job, place } = last;
    let facts = undefined as ClusterFacts | undefined;
    const lines = await checkStatus({ ...job, onFacts: (read) => (facts = read) }, ports);
    if (facts === undefined) return lines;
    const state = rackStateOf(facts);
    const login = job.secrets.login();
    const canReadConfigs = login === undefined || hasRole(login, rolesFor.admin);
    // An operation is removing the drift. It is compared again as soon as the operation ends.
    if (state.isOperationRunning || !canReadConfigs) comparedAt = undefined;
    else if (comparedAt === undefined || clock.monotonic() - comparedAt >= driftCheckInterval) {
      const differences = await checkDrift({ ...job, stateDirectory: place.stateDirectory }, ports);
      drift = driftLines(differences, `rackwright diff ${job.typed.rackFile}`, drift);
      comparedAt = clock.monotonic();
    }
    const all = [...withoutPlannedDowntime(lines, facts), ...drift];
    await onState(state, all);
    return all;
  };
  const notify = async (problems: readonly StatusLine[]) => {
    const url = last?.job.spec.agent?.webhook;
    if (last !== undefined && url !== undefined)
      await notifyWebhook(
        { url, rack: last.job.spec.name, stateDirectory: last.place.stateDirectory },
        problems,
        ports,
      );
  };
  const openForBackup = async () => {
    const { job, place } = await load();
    const cluster = clusterAccess({ ...job, files: ports.files });
    return { options: { ...place, emit }, ports, cluster, secrets: job.secrets };
  };
  await Promise.all([
    watchCluster({
      poll,
      notify,
      minInterval: () => (pollTimePerMachine ?? 0) * (last?.job.spec.machines.length ?? 0),
      emit,
      clock,
      signal,
    }),
    scheduleBackups(openForBackup, { emit, signal }, ports),
  ]);
}
