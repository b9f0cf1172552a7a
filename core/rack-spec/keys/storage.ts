import { z } from 'zod';
import { diskSelector } from './disk-selector.ts';
import { subnet } from './text-forms.ts';

/** The pool that the platform keeps its volumes in, and that bare selectors stand for. */
export const usualPool = 'data';

export const poolKind = z.enum(['lvm-thin', 'lvm', 'zfs']);
export type PoolKind = z.output<typeof poolKind>;

const pool = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]{1,22}[a-z0-9]$/, {
      error: 'must be 3 to 24 small letters, digits and dashes, a letter first',
    })
    .default(usualPool)
    .describe('Pools of one name on several machines share their StorageClasses.'),
  kind: poolKind.default('lvm-thin').describe('lvm gives each volume all its room at once, and has no snapshots.'),
  disks: z.union([diskSelector, z.array(diskSelector).min(1)]).describe('Every disk that one of these fits.'),
  mirror: z.boolean().default(false).describe('Everything lies on two disks of the machine; not with lvm.'),
});

export const machineStorage = z.array(z.union([diskSelector, pool]));
export type MachineStorage = z.output<typeof machineStorage>;

export const storageSettings = z.strictObject({
  driver: z
    .enum(['linstor', 'local'])
    .default('linstor')
    .describe('local: no LINSTOR, and each volume lies on one machine only.'),
  replicas: z.int().min(1).max(5).optional().describe('Copies of a replicated volume; up to 3 when left out.'),
  network: subnet.optional().describe('The subnet of the port or VLAN over which copies are exchanged.'),
});
