import { minutes } from '../../../core/values/millis.ts';
import { LVMService, MDService } from '../../gen/machine/array_pb.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import { StorageService, BlockDeviceWipeDescriptor_Method as WipeMethod } from '../../gen/storage/storage_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callUnary, ensureUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';

export interface WipeDevice {
  /** The kernel name without /dev/: `sdb`, `nvme0n1p2`. */
  readonly name: string;
  /**
   * FAST wipes signatures and both ends of the device. ZEROES overwrites everything and takes hours, so set a deadline.
   */
  readonly method?: keyof typeof WipeMethod;
  /** For a partition: also removes it from the partition table. */
  readonly dropPartition?: boolean;
  /**
   * Wipes even if Talos has the volume open, as with META in maintenance mode. Talos keeps it open until it reboots.
   */
  readonly skipVolumeCheck?: boolean;
}

/** Destroys data without confirmation. Devices in use are refused with `talos/not-ready`. */
export interface StorageCalls {
  /** Lists the source of each mount, such as `/dev/sdb1`. Read-only. */
  mountSources(options?: CallOptions): Promise<readonly string[]>;
  /** Talos validates all devices first, then wipes them in turn. Times out after 2 minutes. */
  wipeDevices(devices: readonly WipeDevice[], options?: CallOptions): Promise<void>;
  /** This and the next three calls need Talos 1.14 or later. Each also succeeds if the target does not exist. */
  removeLogicalVolume(volume: { group: string; name: string }, options?: CallOptions): Promise<void>;
  /** Also removes its logical volumes. */
  removeVolumeGroup(name: string, options?: CallOptions): Promise<void>;
  /** `device` is a device path. */
  removePhysicalVolume(device: string, options?: CallOptions): Promise<void>;
  /** Destroys the MD array at this device path. */
  destroyArray(device: string, options?: CallOptions): Promise<void>;
}

export function storageCalls(channel: GrpcChannel): StorageCalls {
  const lvm = LVMService.method;
  return {
    async mountSources(options) {
      const { messages } = await callUnary(channel, MachineService.method.mounts, {}, options);
      return messages.flatMap(({ stats }) => stats.map(({ filesystem }) => filesystem));
    },
    async wipeDevices(devices, options) {
      const request = {
        devices: devices.map(({ name, method = 'FAST', dropPartition = false, skipVolumeCheck = false }) => ({
          device: name,
          method: WipeMethod[method],
          dropPartition,
          skipVolumeCheck,
        })),
      };
      await callUnary(channel, StorageService.method.blockDeviceWipe, request, { deadline: minutes(2), ...options });
    },
    async removeLogicalVolume({ group, name }, options) {
      await ensureUnary(channel, lvm.logicalVolumeRemove, { volumeGroup: group, logicalVolume: name }, options);
    },
    async removeVolumeGroup(name, options) {
      await ensureUnary(channel, lvm.volumeGroupRemove, { volumeGroup: name }, options);
    },
    async removePhysicalVolume(device, options) {
      await ensureUnary(channel, lvm.physicalVolumeRemove, { device }, options);
    },
    async destroyArray(device, options) {
      await ensureUnary(channel, MDService.method.destroy, { device }, options);
    },
  };
}
