import type { Clock } from '../../../core/ports.ts';
import type { ClusterClaim } from '../../../rack/access/cluster-lock.ts';
import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import { type UpgradeTarget, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import type { KeepConfig } from '../../../rack/memory/config-keeper.ts';
import { configKeeper } from '../../../rack/memory/config-keeper.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { HealthDeps } from '../../disruption/wait-healthy.ts';
import type { BackUpFirst } from '../../etcd/backup/back-up-first.ts';
import { backupSite } from '../../etcd/backup/backup-site.ts';
import { evidenceKeeper, type KeepEvidence } from './steps/keep-evidence.ts';
import type { ReplaceSystem } from './steps/replace-system.ts';
import { hasGoneBack, isOnTrial } from './steps/upgrade-past.ts';

/** The clients, clock and journal queries that upgrade steps use. The operator's flags are in `UpgradePolicy`. */
export interface UpgradeDeps extends HealthDeps {
  readonly claim: Pick<ClusterClaim, 'step' | 'gate'>;
  readonly target: UpgradeTarget;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep' | 'now'>;
  readonly backup: Omit<BackUpFirst, 'after'>;
  readonly keepEvidence: KeepEvidence;
  readonly keepConfig: KeepConfig;
  readonly tell: (remark: string) => void;
  /** Whether a machine's upgrade was started and the node has not been returned to service since. */
  readonly isBegun: (name: string) => boolean;
  readonly hasGoneBack: ReplaceSystem['hasGoneBack'];
}

export function upgradeDeps(rack: OpenRack): UpgradeDeps {
  const { watch, cluster, claim, options, ports, journal } = rack;
  const { spec } = options.rackFile;
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  return {
    spec,
    cluster,
    claim,
    target: upgradeTarget(spec),
    find: machineFinder({ spec, ...watch }),
    askEtcd: (signal) => cluster.etcdCluster(controlPlanes, signal),
    clock: ports.clock,
    backup: backupSite(rack),
    keepEvidence: evidenceKeeper(rack),
    keepConfig: configKeeper(spec, rack),
    tell: (reason) => options.emit({ type: 'plan.doubted', reason }),
    isBegun: (name) => isOnTrial(journal, name),
    hasGoneBack: (name, observation) => hasGoneBack(journal, name, observation),
  };
}
