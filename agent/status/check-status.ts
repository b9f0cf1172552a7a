import { dirname } from 'node:path';
import { faultFrom, viewOf } from '../../core/fault.ts';
import type { Clock, Files, LargeFiles, Random } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { StatusLine } from '../../core/status-line.ts';
import type { AccessFiles } from '../../rack/access/access-files.ts';
import { checkCertificates } from '../../rack/access/check-certificates.ts';
import { clusterAccess } from '../../rack/access/cluster-access.ts';
import { authorityWords, trustingBoth } from '../../rack/memory/sealed/ca-rotation.ts';
import type { ClusterSecrets } from '../../rack/memory/sealed/cluster-secrets.ts';
import { noSecrets } from '../../rack/memory/sealed/secrets-faults.ts';
import { createAdminKubeconfig } from '../../talos/index.ts';
import { type ClusterFacts, told } from './cluster-facts.ts';
import { judgeCluster } from './judge-cluster.ts';
import { nextCommands, type TypedFiles } from './next-commands.ts';
import { readBackupFacts } from './read-backup-facts.ts';
import { readClusterFacts } from './read-cluster-facts.ts';
import { recallFacts } from './recall-facts.ts';

export interface StatusJob {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly accessFiles: AccessFiles;
  readonly journalPath: string;
  /** For the commands that go on. */
  readonly typed: TypedFiles;
  /** The process that works on the rack now. */
  readonly writerOf: () => Promise<number | undefined>;
}

/** As `rackwright certs` warns. */
const warnDays = 30;

/**
 * The whole cluster, the worst first, within 5 s also when nobody answers. Takes no lock and writes nothing, so it works beside
 * whoever changes the cluster. Faults: `installer/no-secrets`, and those of keys that cannot be opened.
 */
export async function checkStatus(
  { spec, secrets, accessFiles, journalPath, typed, writerOf }: StatusJob,
  ports: {
    readonly files: Files;
    readonly largeFiles: Pick<LargeFiles, 'list'>;
    readonly clock: Clock;
    readonly random: Random;
  },
): Promise<readonly StatusLine[]> {
  const opened = await secrets.read();
  if (opened === undefined) throw noSecrets({ rack: spec.name, path: secrets.path });
  const endpoint = `https://${spec.network.vip}:6443`;
  const rotation = await secrets.rotation();
  const kubeconfig = await createAdminKubeconfig(
    trustingBoth(opened, rotation),
    { cluster: spec.name, endpoint, hours: 1 },
    ports,
  );
  // The file beside the rack file may be gone, or out of date: the keys are enough.
  const cluster = clusterAccess({ spec, secrets, accessFiles, files: { readText: async () => kubeconfig } });
  const memory = await recallFacts(journalPath, spec, ports);
  const [answers, keys, backups, workingPid] = await Promise.all([
    readClusterFacts({ spec, cluster, removed: told(memory)?.removed }, ports.clock),
    readCertificates({ secrets, accessFiles, warnDays }, ports),
    readBackupFacts({ spec, stateDirectory: dirname(journalPath) }, ports),
    writerOf(),
  ]);
  const working = workingPid === undefined ? {} : { workingPid };
  return judgeCluster(
    {
      talosVersion: spec.talos.version,
      ...answers,
      ...keys,
      memory,
      backups,
      ...working,
      rotating: rotation && authorityWords[rotation.authority],
    },
    nextCommands(typed),
  );
}

/** A file that cannot be read is one trouble among others. */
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
