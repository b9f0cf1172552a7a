import { readLocalVolumes, readStorage, type StorageReading } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import { poolsOf } from '../../../core/rack-spec/pools-of.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { type DiskId, idOf } from '../../../rack/machines/matching/resolve-disk.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { drbdDevices } from '../../disruption/gates/drbd-devices.ts';
import { type DrbdGateOptions, drbdGate } from '../../disruption/gates/drbd-gate.ts';
import { resourcesOn } from '../../disruption/volumes/evaluate-node-downtime.ts';

const onlyReplicaOnSystemDisk = defineFault<{ name: string; volumes: readonly string[] }>(
  'agent/only-copy-on-system-disk',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, volumes }) =>
      `The only replica of ${volumes.join(', ')} may be on a disk that a reset of ${name} wipes`,
    state: () => 'None of its disks was touched.',
    remedy: () => 'Replicate each volume to another machine or delete it, then run the same command again.',
  },
);

interface ReplicasGateDeps extends Pick<DrbdGateOptions, 'kube' | 'clock'> {
  readonly find: FindMachine;
  /** The disks that are wiped in addition to the system disk. */
  readonly otherDisks: readonly DiskId[];
}

/**
 * The DRBD gate of a reboot, tightened for a machine whose system disk will be wiped: not even `--offline-volumes`
 * allows losing a last replica that may be on a wiped disk.
 */
export function replicasGate(
  entry: MachineSpec,
  { find, kube, clock, otherDisks }: ReplicasGateDeps,
  policy: Pick<DisruptionPolicy, 'offlineBecause'>,
): Gate {
  const { name } = entry;
  const gate = drbdGate({ name, kube, clock, offlineBecause: policy.offlineBecause });
  return {
    ...gate,
    async check(_found, signal) {
      const observation = await find(entry, signal);
      if (observation.mode === 'maintenance') return pass;
      const [reading, local] = await kube((client) =>
        Promise.all([readStorage(client, signal), readLocalVolumes(client, name, signal)]),
      );
      const isPoolFree = areWipedDisksPoolFree(observation, otherDisks);
      if (local.length > 0 && !isPoolFree) return stop(onlyReplicaOnSystemDisk({ name, volumes: local }));
      if (reading === undefined || reading.nodes.length === 0) return gate.check({ observation }, signal);
      // Pass if the node has no volumes. Otherwise an evacuated node (still flagged) or a broken one (no satellite)
      // would be held needlessly.
      if (resourcesOn(reading, name).length + local.length + drbdDevices(observation).length === 0) return pass;
      const volumes = volumesAtRisk(entry, reading, { isPoolFree });
      return volumes.length > 0
        ? stop(onlyReplicaOnSystemDisk({ name, volumes }))
        : gate.check({ observation }, signal);
    },
  };
}

/** Whether the wiped disks are known to have no LVM or ZFS signature, so that no storage pool can be on them. */
function areWipedDisksPoolFree({ disks, systemDisk }: TalosObservation, otherDisks: readonly DiskId[]): boolean {
  const system = disks.find(({ name }) => name === systemDisk);
  const others = otherDisks.map((id) => disks.find((disk) => idOf(disk, disks) === id));
  return [system, ...others].every(
    (disk) => disk !== undefined && disk.isUnprobed !== true && !/lvm|zfs/i.test(disk.signatures.join()),
  );
}

/** Returns the volumes with no replica elsewhere, except those in pools known to be on other disks. */
function volumesAtRisk(
  entry: MachineSpec,
  reading: StorageReading,
  { isPoolFree }: { readonly isPoolFree: boolean },
): readonly string[] {
  const spared = reading.pools
    .filter(({ node, kind }) => isPoolFree && node === entry.name && /^(LVM|ZFS)/.test(kind))
    .filter(({ name }) => poolsOf(entry).some((pool) => pool.name === name));
  return resourcesOn(reading, entry.name).flatMap(([resource, parts]) => {
    const isRetained = parts.some(
      ({ node, isDiskless, volumes }) =>
        !isDiskless && (node !== entry.name || volumes.every(({ pool }) => spared.some(({ name }) => name === pool))),
    );
    return isRetained ? [] : [resource];
  });
}
