import { z } from 'zod';

const diskMatchKeys = z.strictObject({
  serial: z
    .string()
    .min(1)
    .optional()
    .describe(
      'Serial number, exactly as on the label. Talos reports it only for NVMe and virtio-blk disks; select SATA, SAS and virtio-scsi disks by wwid.',
    ),
  wwid: z
    .string()
    .min(1)
    .optional()
    .describe('World Wide Identifier as reported by Talos, such as eui.0025… or naa.5000…; USB disks have none.'),
  slot: z
    .string()
    .min(1)
    .optional()
    .describe('Physical slot as shown by describe machine, such as pci-0000:00:04.0-nvme-1.'),
  model: z
    .string()
    .min(1)
    .optional()
    .describe('Model, exactly as reported by Talos. For SATA and SAS disks, the first 16 characters.'),
  transport: z
    .string()
    .regex(/^[a-z0-9][a-z0-9_-]{0,31}$/, {
      error: 'must be nvme, sata, sas, virtio, usb, mmc or a controller driver such as megaraid_sas',
    })
    .optional()
    .describe('Transport: nvme, sata, sas, virtio, usb, mmc, or a controller driver such as megaraid_sas.'),
  minSizeGB: z.number().positive().optional().describe('Minimum size in GB (10^9 bytes, as on the label).'),
  maxSizeGB: z.number().positive().optional().describe('Maximum size in GB (10^9 bytes).'),
});

/** Selects disks. All keys must match. */
export const diskSelector = diskMatchKeys
  .refine((selector) => Object.values(selector).some((value) => value !== undefined), {
    error: 'must name at least one of serial, wwid, model, transport, minSizeGB, maxSizeGB, slot',
    // Otherwise an invalid pool would be reported as a selector with unknown keys.
    abort: true,
  })
  .refine(({ minSizeGB = 0, maxSizeGB = Infinity }) => minSizeGB <= maxSizeGB, {
    error: 'has minSizeGB above maxSizeGB; allowed: minSizeGB at most maxSizeGB',
  });

export type DiskMatch = z.output<typeof diskSelector>;

/** Selects the install disk. Disks that match `except`, the machine's storage disks, are excluded. */
export type DiskSelector = DiskMatch & {
  readonly except?: readonly DiskMatch[];
  /** Selects the second member of a mirrored system disk. */
  readonly mirror?: DiskMatch;
};
