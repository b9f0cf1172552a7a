import type { z } from 'zod';
import type { DiskVolume } from '../../core/machines/machine.ts';
import type { resourceKinds } from '../client/resources/resource-kinds.ts';

interface Discovered {
  /** Kernel name. */
  readonly id: string;
  readonly spec: z.output<typeof resourceKinds.discoveredVolumes.spec>;
}

/**
 * Returns a disk's layout in as much detail as Talos reports. The raw bytes cannot be read: maintenance mode forbids
 * it, and a configured machine serves only regular files. Empty if nothing was recognized.
 */
export function layoutOf(disk: string, volumes: readonly Discovered[]): readonly DiskVolume[] {
  return volumes
    .filter(({ id, spec }) => spec.parent === disk || (id === disk && spec.name !== ''))
    .map(({ id, spec }): DiskVolume => {
      const { name, uuid, label, offset, size, parent, partition_index: index = 0 } = spec;
      const { partition_uuid: partitionUuid, partition_type: type, partition_label: partitionLabel } = spec;
      return {
        on: id,
        ...(name === '' ? {} : { format: name }),
        ...(uuid === undefined ? {} : { uuid }),
        ...(label === undefined ? {} : { label }),
        ...(offset === undefined ? {} : { offsetBytes: offset }),
        sizeBytes: size,
        ...(parent === undefined
          ? {}
          : {
              partition: {
                index,
                ...(partitionUuid === undefined ? {} : { uuid: partitionUuid }),
                ...(type === undefined ? {} : { type }),
                ...(partitionLabel === undefined ? {} : { label: partitionLabel }),
              },
            }),
      };
    })
    .sort((a, b) => a.on.localeCompare(b.on, 'en', { numeric: true }));
}
