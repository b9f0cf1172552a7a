import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import { configKeeper } from '../../../rack/memory/config-keeper.ts';
import { upgradeStepId } from '../../../rack/memory/machine-past.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { backupSite } from '../../backup/backup-site.ts';
import type { Allowances } from '../../gates/allowances.ts';
import { evidenceKeeper } from '../machine/keep-evidence.ts';
import { hasGoneBack, isOnTrial } from '../machine/upgrade-past.ts';
import type { UpgradePace } from '../pace/upgrade-pace.ts';
import type { UpgradeSite } from './upgrade-plan.ts';
import { upgradeTarget } from './upgrade-target.ts';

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
