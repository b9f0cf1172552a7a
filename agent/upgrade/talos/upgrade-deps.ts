import type { Journal } from '../../../core/journal/journal.ts';
import type { Clock } from '../../../core/ports.ts';
import { type MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterLock } from '../../../rack/access/cluster-lock.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { type UpgradeTarget, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import type { RecordConfig } from '../../../rack/memory/config-recorder.ts';
import { configRecorder } from '../../../rack/memory/config-recorder.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { HealthDeps } from '../../disruption/wait-healthy.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import type { BackupStepOptions } from '../../etcd/backup/backup-step.ts';
import { secretsForRendering } from '../../status/drift/secrets-for-rendering.ts';
import { failureRecorder, type RecordFailure } from './steps/record-failure.ts';
import { hasGoneBack, isUpgradeInProgress } from './steps/upgrade-history.ts';
import type { UpgradeMachineOptions } from './steps/upgrade-machine.ts';

/** The clients, clock and journal queries that upgrade steps use. The operator's flags are in `UpgradePolicy`. */
export interface UpgradeDeps extends HealthDeps {
  readonly claim: Pick<ClusterLock, 'step' | 'gate'>;
  readonly journal: Pick<Journal, 'pastOf' | 'entries' | 'append'>;
  /** The rack's image. Use `targetOf` for a machine's. */
  readonly target: UpgradeTarget;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep' | 'now'>;
  readonly backup: Omit<BackupStepOptions, 'after'>;
  readonly recordFailure: RecordFailure;
  readonly recordConfig: RecordConfig;
  readonly warn: (remark: string) => void;
  /** Whether a machine's upgrade was started and the node has not been returned to service since. */
  readonly wasStarted: (name: string) => boolean;
  readonly hasGoneBack: UpgradeMachineOptions['hasGoneBack'];
}

export const targetOf = ({ spec, target }: Pick<UpgradeDeps, 'spec' | 'target'>, entry: MachineSpec): UpgradeTarget =>
  entry.talos === undefined ? target : upgradeTarget(spec, entry);

export function upgradeDeps(rack: OpenRack): UpgradeDeps {
  const { watch, cluster, claim, options, ports, journal } = rack;
  const { spec } = options.rackFile;
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  return {
    spec,
    cluster,
    claim,
    journal,
    target: upgradeTarget(spec),
    find: machineFinder({ spec, ...watch }),
    queryEtcd: (signal) => cluster.etcdCluster(controlPlanes, signal),
    clock: ports.clock,
    backup: backupDeps(rack),
    recordFailure: failureRecorder(rack),
    recordConfig: configRecorder(spec, {
      memory: rack.memory,
      secrets: {
        read: () =>
          rack.secrets.login() === undefined
            ? rack.secrets.read()
            : secretsForRendering(spec, rack.secrets, cluster.talos),
      },
    }),
    warn: (reason) => options.emit({ type: 'plan.doubted', reason }),
    wasStarted: (name) => isUpgradeInProgress(journal, name),
    hasGoneBack: (name, observation) => hasGoneBack(journal, name, observation),
  };
}
