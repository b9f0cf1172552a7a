import { z } from 'zod';
import { diskSelector } from './disk-selector.ts';
import { subnet } from './scalars.ts';

/** The default pool: the platform keeps its volumes there, and bare selectors belong to it. */
export const defaultPool = 'data';

export const poolKind = z.enum(['lvm-thin', 'lvm', 'zfs']);
export type PoolKind = z.output<typeof poolKind>;

const pool = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]{1,22}[a-z0-9]$/, {
      error: 'must be 3 to 24 lower-case letters, digits and dashes, starting with a letter',
    })
    .default(defaultPool)
    .describe('Pool name. Pools with the same name on several machines share their StorageClasses.'),
  kind: poolKind.default('lvm-thin').describe('Pool type. lvm is thick-provisioned and has no snapshots.'),
  disks: z
    .union([diskSelector, z.array(diskSelector).min(1)])
    .describe('Disk selectors. The pool uses every disk that matches one of them.'),
  mirror: z
    .boolean()
    .default(false)
    .describe('Mirror the data across two disks of the machine. Not supported with lvm.'),
});

export const machineStorage = z.array(z.union([diskSelector, pool]));
export type MachineStorage = z.output<typeof machineStorage>;

export const storageSettings = z.strictObject({
  driver: z
    .enum(['linstor', 'local'])
    .default('linstor')
    .describe('Storage driver. local: no LINSTOR, and each volume is on one machine only.'),
  replicas: z.int().min(1).max(5).optional().describe('Replicas per replicated volume. By default up to 3.'),
  network: subnet.optional().describe('Subnet of the port or VLAN used for replication traffic.'),
});
