import { dirname } from 'node:path';
import { faultFrom, viewOf } from '../../core/fault.ts';
import type { Clock, Files, HostClock, LargeFiles, Random } from '../../core/ports.ts';
import type { OnProgress } from '../../core/progress.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { seconds } from '../../core/values/millis.ts';
import type { AccessFiles } from '../../rack/access/access-files.ts';
import { checkCertificates } from '../../rack/access/check-certificates.ts';
import { clusterAccess } from '../../rack/access/cluster-access.ts';
import { rackPool } from '../../rack/access/rack-pool.ts';
import { requireRole, rolesFor } from '../../rack/access/require-role.ts';
import { temporaryKubeconfig } from '../../rack/access/temporary-kubeconfig.ts';
import { caNames } from '../../rack/memory/secrets/ca-rotation.ts';
import type { ClusterSecrets } from '../../rack/memory/secrets/cluster-secrets.ts';
import { stateStore } from '../../rack/shared/state-store.ts';
import { type ClusterFacts, responseOf } from './cluster-facts.ts';
import { evaluateStatus } from './evaluate-status.ts';
import { type CommandPaths, nextCommands } from './next-commands.ts';
import { readBackupFacts } from './read-backup-facts.ts';
import { readClusterFacts } from './read-cluster-facts.ts';
import { readJournalFacts } from './read-journal-facts.ts';
import { readSharedFacts } from './read-shared-facts.ts';

export interface StatusJob {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly accessFiles: AccessFiles;
  readonly journalPath: string;
  /** File paths for the suggested next commands. */
  readonly typed: CommandPaths;
  /** Returns the PID of the process that is working on the rack, if any. */
  readonly writerOf: () => Promise<number | undefined>;
  /** Used instead of an admin kubeconfig. */
  readonly kubeconfig?: () => Promise<string>;
  /** Receives the facts behind the status lines. */
  readonly onFacts?: (facts: ClusterFacts) => void;
}

/** The same threshold as `rackwright certs`. */
const warnDays = 30;

/**
 * Returns the status of the whole cluster, most severe first, even if nothing responds. Takes no lock and
 * writes nothing, so it can run alongside an operation. Faults: `installer/no-secrets`, and those of decrypting
 * secrets.
 */
export async function checkStatus(
  { spec, secrets, accessFiles, journalPath, typed, writerOf, kubeconfig, onFacts }: StatusJob,
  ports: {
    readonly files: Files;
    readonly largeFiles: Pick<LargeFiles, 'list'>;
    readonly clock: Clock;
    readonly random: Random;
    readonly host?: Pick<HostClock, 'processes'>;
  },
  onProgress?: OnProgress,
): Promise<readonly StatusLine[]> {
  await requireRole(secrets, { rack: spec.name, purpose: 'Reading the status', roles: rolesFor.read });
  const rotation = secrets.login() === undefined ? await secrets.rotation() : undefined;
  // Only control planes are queried more than once.
  const pool = rackPool(spec, secrets, { maxIdle: 16 });
  const issue = kubeconfig ?? temporaryKubeconfig(spec, secrets, ports);
  // A temporary kubeconfig comes first: the one next to the rack file may be missing or expired.
  const files = { readText: async (path: string) => (await issue()) ?? ports.files.readText(path) };
  const cluster = clusterAccess({ spec, secrets, accessFiles, files, pool });
  const reading = readSharedFacts(stateStore(cluster.kube), ports);
  // The machines are asked more if one was removed, but they do not wait long for a slow Kubernetes to say so.
  const isRead = new AbortController();
  const early = await Promise.race([reading, ports.clock.sleep(seconds(0.5), isRead.signal)]).finally(() =>
    isRead.abort(),
  );
  const known = await readJournalFacts(journalPath, spec, ports, undefined, early ?? undefined);
  const [answers, keys, backups, workingPid] = await Promise.all([
    readClusterFacts({ spec, cluster, removed: responseOf(known)?.removed, onProgress }, ports.clock),
    readCertificates({ secrets, accessFiles, warnDays }, ports),
    readBackupFacts({ spec, stateDirectory: dirname(journalPath) }, ports),
    writerOf(),
  ]).finally(() => pool.close());
  const shared = await reading;
  const memory = shared === early ? known : await readJournalFacts(journalPath, spec, ports, undefined, shared);
  const working = workingPid === undefined ? {} : { workingPid };
  const facts: ClusterFacts = {
    talosVersion: spec.talos.version,
    ...answers,
    ...keys,
    memory,
    backups,
    ...working,
    operation: shared?.activeRun,
    rotating: rotation && caNames[rotation.authority],
  };
  onFacts?.(facts);
  return evaluateStatus(facts, nextCommands(typed));
}

/** Checks the certificates. An unreadable file becomes a reported problem instead of failing the command. */
async function readCertificates(
  ...job: Parameters<typeof checkCertificates>
): Promise<Pick<ClusterFacts, 'certificates' | 'keyProblems'>> {
  try {
    const { certificates, problems } = await checkCertificates(...job);
    return { certificates, keyProblems: problems };
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    return { certificates: [], keyProblems: [viewOf(fault)] };
  }
}
