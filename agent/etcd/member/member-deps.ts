import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { backupDeps } from '../backup/backup-deps.ts';
import type { BackupStepOptions } from '../backup/backup-step.ts';

/** Dependencies for removing one member from an etcd that has quorum. None of them needs Kubernetes. */
export interface MemberDeps {
  readonly controlPlanes: readonly MachineSpec[];
  readonly talos: ClusterAccess['talos'];
  readonly backup: Omit<BackupStepOptions, 'after'>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

export const memberDeps = (rack: OpenRack): MemberDeps => ({
  controlPlanes: rack.options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane'),
  talos: rack.cluster.talos,
  backup: backupDeps(rack),
  clock: rack.ports.clock,
});
