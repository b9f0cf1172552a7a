import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { BackUpFirst } from '../backup/back-up-first.ts';
import { backupSite } from '../backup/backup-site.ts';

/** Dependencies for removing one member from an etcd that has quorum. None of them needs Kubernetes. */
export interface MemberSite {
  readonly controlPlanes: readonly MachineSpec[];
  readonly talos: ClusterAccess['talos'];
  readonly backup: Omit<BackUpFirst, 'after'>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

export const memberSite = (rack: OpenRack): MemberSite => ({
  controlPlanes: rack.options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane'),
  talos: rack.cluster.talos,
  backup: backupSite(rack),
  clock: rack.ports.clock,
});
