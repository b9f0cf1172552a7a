import { timestampFromDate } from '@bufbuild/protobuf/wkt';
import { status } from '@grpc/grpc-js';
import type { ClusterService } from '../../../talos/gen/cluster/cluster_pb.ts';
import { DependencyEdgeType as EdgeType, type InspectService } from '../../../talos/gen/inspect/inspect_pb.ts';
import type { LVMService, MDService } from '../../../talos/gen/machine/array_pb.ts';
import type { StorageService } from '../../../talos/gen/storage/storage_pb.ts';
import type { TimeService } from '../../../talos/gen/time/time_pb.ts';
import type { SimDisk } from '../../disk/sim-disk.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { readyVolumes } from '../../resources/volume-resources.ts';
import { pace } from '../../time/pace.ts';
import { findNodeApi } from '../node-apis.ts';
import { requireControlPlane } from '../require-control-plane.ts';
import { Refusal, type TalosHandlers } from '../talos-call.ts';

/** storage.StorageService. All devices are validated before the first is wiped. */
export function storageHandlers(node: TalosNode): TalosHandlers<typeof StorageService> {
  const { disks } = node.host;
  return {
    blockDeviceWipe({ devices }) {
      const wipes = devices.map(({ device, dropPartition, skipVolumeCheck, skipSecondaryCheck }) => {
        const partitions = disks.flatMap((disk) =>
          disk.signatures.filter(({ partition }) => partition > 0).map(({ partition }) => ({ disk, partition })),
        );
        const wholeDisk = disks.find(({ hardware }) => hardware.name === device);
        const part = partitions.find(({ disk, partition }) => disk.partitionName(partition) === device);
        const disk = wholeDisk ?? part?.disk;
        if (disk === undefined) throw noDisk(device);
        const volume = skipVolumeCheck ? undefined : volumeOn(node, disk, part?.partition);
        if (volume !== undefined) {
          throw new Refusal(status.FAILED_PRECONDITION, `blockdevice "${device}" is in use by volume "${volume}"`);
        }
        const signature = disk.signatures.find(({ partition }) => partition === (part?.partition ?? 0));
        if (signature?.name === 'lvm2-pv' && disk.isActive && isActive(node) && !skipSecondaryCheck) {
          throw new Refusal(status.FAILED_PRECONDITION, `blockdevice "${device}" is in use by disk "dm-0"`);
        }
        return () => {
          if (part === undefined) disk.erase();
          else {
            disk.signatures = disk.signatures.flatMap((one) => {
              if (one.partition !== part.partition) return [one];
              return dropPartition ? [] : [{ ...one, name: '' }];
            });
          }
        };
      });
      for (const wipe of wipes) wipe();
      node.change({});
      return { messages: [{}] };
    },
  };
}

function noDisk(device: string): Refusal {
  if (device.startsWith('loop')) {
    return new Refusal(status.FAILED_PRECONDITION, `blockdevice "${device}" is read-only`);
  }
  return device.startsWith('dm-')
    ? new Refusal(status.INVALID_ARGUMENT, `blockdevice "${device}" is of an unsupported type`)
    : new Refusal(status.NOT_FOUND, `blockdevice "${device}" not found`);
}

/** The Talos volume that uses a partition, or the first one that uses the disk. */
const volumeOn = (node: TalosNode, disk: SimDisk, partition: number | undefined): string | undefined =>
  readyVolumes(node).find(({ on }) => on?.disk === disk && (partition ?? on.partition) === on.partition)?.id;

/** Talos activates the volume groups that it finds at boot, but not in maintenance mode. */
const isActive = (node: TalosNode) => node.isConfigured;

/** machine.LVMService of Talos 1.14. Only whole volume groups can be removed. */
export function lvmHandlers(node: TalosNode): TalosHandlers<typeof LVMService> {
  const absent = () => {
    throw new Refusal(status.NOT_FOUND, 'not found');
  };
  return {
    logicalVolumeRemove: absent,
    physicalVolumeRemove: absent,
    volumeGroupRemove({ volumeGroup }) {
      const members = node.host.disks.filter(({ group }) => group === volumeGroup);
      if (members.length === 0) absent();
      for (const disk of members) Object.assign(disk, { group: undefined, isActive: false, layout: {} });
      node.change({});
      return {};
    },
  };
}

/** machine.MDService of Talos 1.14; the simulated disks hold no arrays. */
export function mdHandlers(): TalosHandlers<typeof MDService> {
  return {
    destroy() {
      throw new Refusal(status.NOT_FOUND, 'not found');
    },
  };
}

/** time.TimeService. Each call queries the NTP server and fails if it is unreachable. */
export function timeHandlers(node: TalosNode): TalosHandlers<typeof TimeService> {
  const { clock, time } = node.host;
  const answer = (server: string) => {
    const remote = (time.onlyServer ?? server) === server ? time.serverTime : undefined;
    if (remote === undefined) throw new Refusal(status.UNKNOWN, `error querying NTP server "${server}": i/o timeout`);
    const [localtime, remotetime] = [timestampFromDate(clock.now()), timestampFromDate(remote)];
    return { messages: [{ server, localtime, remotetime }] };
  };
  return { time: () => answer('time.cloudflare.com'), timeCheck: ({ server }) => answer(server) };
}

/** inspect.InspectService, with two of the roughly 200 Talos controllers. The node serves their resources. */
export function inspectHandlers(): TalosHandlers<typeof InspectService> {
  const edge = (controllerName: string, edgeType: EdgeType, resourceType: string) => ({
    ...{ controllerName, edgeType, resourceType, resourceNamespace: 'runtime', resourceId: '' },
  });
  return {
    controllerRuntimeDependencies: () => ({
      messages: [
        {
          edges: [
            edge('block.DisksController', EdgeType.INPUT_WEAK, 'BlockDevices.block.talos.dev'),
            edge('block.DisksController', EdgeType.OUTPUT_EXCLUSIVE, 'Disks.block.talos.dev'),
            edge('block.SystemDiskController', EdgeType.INPUT_WEAK, 'DiscoveredVolumes.block.talos.dev'),
            edge('block.SystemDiskController', EdgeType.OUTPUT_EXCLUSIVE, 'SystemDisks.block.talos.dev'),
          ],
        },
      ],
    }),
  };
}

/** cluster.ClusterService, with two of the Talos health checks: etcd is healthy and all nodes are running. */
export function clusterHandlers(node: TalosNode): TalosHandlers<typeof ClusterService> {
  const { clock, fabric } = node.host;
  return {
    async *healthCheck({ waitTimeout, clusterInfo }, { signal }) {
      requireControlPlane(node, 'cluster health check');
      const until = clock.monotonic() + Number(waitTimeout?.seconds ?? 0n) * 1000;
      const nodes = [...(clusterInfo?.controlPlaneNodes ?? []), ...(clusterInfo?.workerNodes ?? [])];
      const checks: [string, () => boolean][] = [
        ['etcd to be healthy', () => node.services.get('etcd')?.healthy === true],
        [
          'all nodes to be ready',
          () => nodes.every((name) => name === node.address || findNodeApi(fabric, name)?.node.stage === 'running'),
        ],
      ];
      for (const [what, isGood] of checks) {
        while (!isGood()) {
          yield { message: `waiting for ${what}: ...` };
          if (clock.monotonic() >= until) throw new Refusal(status.DEADLINE_EXCEEDED, `waiting for ${what}: timeout`);
          await clock.sleep(pace.lookAgain, signal);
          if (signal.aborted) return;
        }
        yield { message: `waiting for ${what}: OK` };
      }
    },
  };
}
