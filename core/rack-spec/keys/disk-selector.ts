import { z } from 'zod';

const wishes = z.strictObject({
  serial: z
    .string()
    .min(1)
    .optional()
    .describe(
      'Serial number, exactly as on the label. Talos shows that of NVMe and virtio-blk disks only: name SATA, SAS and virtio-scsi disks by wwid.',
    ),
  wwid: z
    .string()
    .min(1)
    .optional()
    .describe('World Wide Identifier as Talos shows it, such as eui.0025… or naa.5000…; USB disks have none.'),
  slot: z
    .string()
    .min(1)
    .optional()
    .describe('Where it is plugged in, as describe machine shows it, such as pci-0000:00:04.0-nvme-1.'),
  model: z
    .string()
    .min(1)
    .optional()
    .describe('Model, exactly as Talos shows it: of SATA and SAS disks the first 16 characters.'),
  transport: z
    .string()
    .regex(/^[a-z0-9][a-z0-9_-]{0,31}$/, {
      error: 'must be nvme, sata, sas, virtio, usb, mmc or the driver of its controller, such as megaraid_sas',
    })
    .optional()
    .describe(
      'How it is attached: nvme, sata, sas, virtio, usb, mmc, or the driver of its controller, such as megaraid_sas.',
    ),
  minSizeGB: z.number().positive().optional().describe('At least so large, in units of 10^9 bytes as on the label.'),
  maxSizeGB: z.number().positive().optional().describe('At most so large, in units of 10^9 bytes.'),
});

/** What an operator says of a disk; every key has to fit. */
export const diskSelector = wishes
  .refine((selector) => Object.values(selector).some((wish) => wish !== undefined), {
    error: 'must name at least one of serial, wwid, model, transport, minSizeGB, maxSizeGB, slot',
    // Otherwise a pool with a mistake would be reported as a selector with unknown keys.
    abort: true,
  })
  .refine(({ minSizeGB = 0, maxSizeGB = Infinity }) => minSizeGB <= maxSizeGB, {
    error: 'asks for a minSizeGB above its maxSizeGB; allowed: one not above the other',
  });

export type DiskWish = z.output<typeof diskSelector>;

/** The install disk of a machine. What fits one of `except`, its storage disks, is never it. */
export type DiskSelector = DiskWish & { readonly except?: readonly DiskWish[] };
