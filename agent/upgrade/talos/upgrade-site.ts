import type { Clock } from '../../../core/ports.ts';
import type { ClusterClaim } from '../../../rack/access/cluster-lock.ts';
import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import { type UpgradeTarget, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import type { KeepConfig } from '../../../rack/memory/config-keeper.ts';
import { configKeeper } from '../../../rack/memory/config-keeper.ts';
import { upgradeStepId } from '../../../rack/memory/machine-past.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Allowances } from '../../disruption/gates/allowances.ts';
import type { SettleUpgrade } from '../../disruption/wait-healthy.ts';
import type { BackUpFirst } from '../../etcd/backup/back-up-first.ts';
import { backupSite } from '../../etcd/backup/backup-site.ts';
import type { UpgradePace } from '../rollout/upgrade-pace.ts';
import { evidenceKeeper, type KeepEvidence } from './steps/keep-evidence.ts';
import type { ReplaceSystem } from './steps/replace-system.ts';
import { hasGoneBack, isOnTrial } from './steps/upgrade-past.ts';

export interface UpgradeSite
  extends Omit<SettleUpgrade, 'entry' | 'after'>,
    Allowances,
    Pick<UpgradePace, 'soak' | 'window'> {
  readonly claim: Pick<ClusterClaim, 'step' | 'gate'>;
  readonly target: UpgradeTarget;
  readonly clock: Pick<Clock, 'monotonic' | 'sleep' | 'now'>;
  readonly backup: Omit<BackUpFirst, 'after'>;
  readonly keepEvidence: KeepEvidence;
  readonly keepConfig: KeepConfig;
  readonly tell: (remark: string) => void;
  /** Whether a machine was told to take its new system, and was not given back to the cluster since. */
  readonly isBegun: (name: string) => boolean;
  readonly hasGoneBack: ReplaceSystem['hasGoneBack'];
  /** Whether the operator lets a machine be upgraded again that has failed. */
  readonly isRetried: (name: string) => boolean;
}

const controlPlanesOf = ({ options }: OpenRack) =>
  options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');

/** What the steps of an upgrade use. */
export function upgradeSite(
  rack: OpenRack,
  { offlineBecause, outageBecause, pace }: Allowances & { readonly pace: UpgradePace },
): UpgradeSite {
  const { watch, cluster, claim, options, ports, journal } = rack;
  const { spec } = options.rackFile;
  return {
    ...pace,
    offlineBecause,
    outageBecause,
    spec,
    cluster,
    claim,
    target: upgradeTarget(spec),
    find: machineFinder({ spec, ...watch }),
    askEtcd: (signal) => cluster.etcdCluster(controlPlanesOf(rack), signal),
    clock: ports.clock,
    backup: backupSite(rack),
    keepEvidence: evidenceKeeper(rack),
    keepConfig: configKeeper(spec, rack),
    tell: (reason) => options.emit({ type: 'plan.doubted', reason }),
    isBegun: (name) => isOnTrial(journal, name),
    hasGoneBack: (name, observation) => hasGoneBack(journal, name, observation),
    isRetried: (name) => options.retry.includes(upgradeStepId(name)),
  };
}

/** Name of the control plane that leads etcd; `undefined` when nobody says so. */
export async function etcdLeader(rack: OpenRack): Promise<string | undefined> {
  const { cluster, options } = rack;
  const answers = controlPlanesOf(rack).map((entry) =>
    cluster
      .talos(entry, (client) => client.etcdStatus({ signal: options.stop }))
      .then(({ leader, memberId }) => (leader === memberId ? entry.name : undefined))
      .catch(() => undefined),
  );
  return (await Promise.all(answers)).find((name) => name !== undefined);
}
