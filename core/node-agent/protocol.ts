import { z } from 'zod';
import { poolKind } from '../rack-spec/keys/storage.ts';

/** Identifies a disk by serial or WWID. Paths are never used, because a reboot may assign them to other disks. */
const diskName = z.union([z.strictObject({ serial: z.string().min(1) }), z.strictObject({ wwid: z.string().min(1) })]);
export type DiskName = z.infer<typeof diskName>;

const disks = z.array(diskName).min(1);

/** A name that cannot be mistaken for a command-line option. */
const safeName = z.string().regex(/^\w[\w.-]*$/);

/** A pool on its node. `group` is the volume group or ZFS pool; `volume` is the LVM thin pool inside it. */
const nodePool = z.strictObject({
  kind: poolKind,
  group: safeName,
  volume: safeName,
  mirror: z.boolean().optional(),
  /** OpenEBS provisions its volumes instead of LINSTOR. */
  isLocal: z.boolean().optional(),
});
export type NodePool = z.infer<typeof nodePool>;

/** `connect` and `restart` lose no data. `discard` drops the changes that only this node has. */
const link = z.strictObject({
  resource: safeName,
  peers: z.array(safeName).min(1),
  how: z.enum(['connect', 'restart', 'discard']),
});
export type LinkCommand = z.infer<typeof link>;

/** A node agent command, passed as JSON in its only argument. Field names and values are a released protocol. */
export const nodeCommand = z.discriminatedUnion('do', [
  /** Reports the contents of these disks and what prevents wiping them. Read-only. */
  z.strictObject({ do: z.literal('look'), disks }),
  /**
   * Removes the devices built on these disks and wipes them, if all their marks are in `approved`, which the operator
   * was shown.
   */
  z.strictObject({ do: z.literal('empty'), disks, approved: z.array(z.string()) }),
  /** Compares the disks of a pool with these. Read-only. */
  z.strictObject({ do: z.literal('compare'), pool: nodePool, disks }),
  /** Changes a pool, online, to use exactly these disks. Adds only empty disks and loses no data. */
  z.strictObject({ do: z.literal('arrange'), pool: nodePool, disks }),
  /** Reports whether a pool exists or could be created from these disks. Read-only. */
  z.strictObject({ do: z.literal('survey'), pool: nodePool, disks }),
  /** Creates the pool if all disks are empty. */
  z.strictObject({ do: z.literal('make'), pool: nodePool, disks }),
  /** Reports the DRBD state. Reads no disk, because a failed disk may hang. */
  z.strictObject({ do: z.literal('listen') }),
  /** Reconnects a DRBD resource to its peers. */
  z.strictObject({ do: z.literal('link'), link }),
  /** Reports disk and memory health and the state of DRBD and LVM. */
  z.strictObject({ do: z.literal('examine') }),
]);
export type NodeCommand = z.infer<typeof nodeCommand>;

const diskContents = z.object({
  name: diskName,
  path: z.string(),
  sizeBytes: z.number(),
  /** The contents, for display: devices in use, then volume groups, signatures and partitions. */
  holds: z.array(z.string()).readonly(),
  /** Fingerprints of the contents. They stay equal until the disk is reformatted or reused. */
  marks: z.array(z.string()).readonly(),
  /** The volume groups and ZFS pools that the disk belongs to. */
  groups: z.array(z.string()).readonly(),
  lastUse: z.string().optional(),
});
export type DiskContents = z.infer<typeof diskContents>;

/** The response to `look` and `empty`: the state of the disks after the command. */
export const disksResponse = z.object({
  disks: z.array(diskContents).readonly(),
  /** Why the disks cannot be wiped or were not wiped. Empty on success. */
  obstacles: z.array(z.string()).readonly(),
});
export type DisksResponse = z.infer<typeof disksResponse>;

const poolDisk = z.object({
  path: z.string(),
  sizeBytes: z.number(),
  serial: z.string().optional(),
  wwid: z.string().optional(),
});
export type PoolDisk = z.infer<typeof poolDisk>;

/** The response to `compare` and `arrange`: the disks still to add (`taken`) and to remove (`given`). */
export const poolResponse = z.object({
  taken: z.array(poolDisk).readonly(),
  given: z.array(poolDisk).readonly(),
  /** Present while the pool is missing a disk. Lists the mirrored volumes that still lack a leg. */
  degraded: z.array(z.string()).readonly().optional(),
  /** A disk was added to the volume group, but the thin pool has not been extended onto it. */
  hasIdleDisk: z.boolean().optional(),
  obstacles: z.array(z.string()).readonly(),
});
export type PoolResponse = z.infer<typeof poolResponse>;

/** The response to `survey` and `make`. `fresh` means that the pool uses exactly these disks and has no volumes. */
export const surveyResponse = z.object({
  state: z.enum(['absent', 'fresh', 'used']),
  obstacles: z.array(z.string()).readonly(),
});
export type SurveyResponse = z.infer<typeof surveyResponse>;
