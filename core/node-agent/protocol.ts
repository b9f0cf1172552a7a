import { z } from 'zod';
import { poolKind } from '../rack-spec/keys/storage.ts';

/** How a plan names a disk: never by a path, which a boot may give to another one. */
const diskName = z.union([z.strictObject({ serial: z.string().min(1) }), z.strictObject({ wwid: z.string().min(1) })]);
export type DiskName = z.infer<typeof diskName>;

const disks = z.array(diskName).min(1);

/** No program takes it for an option. */
const word = z.string().regex(/^\w[\w.-]*$/);

/** A pool as its node has it: a volume group or a pool of ZFS, and for a thin pool its `volume` in that. */
const nodePool = z.strictObject({
  kind: poolKind,
  group: word,
  volume: word,
  mirror: z.boolean().optional(),
  /** Its volumes are made by OpenEBS, not by LINSTOR. */
  isLocal: z.boolean().optional(),
});
export type NodePool = z.infer<typeof nodePool>;

/** `connect` and `restart` lose nothing. `discard` gives up what only this node has of a volume. */
const link = z.strictObject({
  resource: word,
  peers: z.array(word).min(1),
  how: z.enum(['connect', 'restart', 'discard']),
});
export type Link = z.infer<typeof link>;

/** What the agent is asked for, as the one argument that it takes. */
export const order = z.discriminatedUnion('do', [
  /** Says what is on these disks, and what is in the way of emptying them. Writes nothing. */
  z.strictObject({ do: z.literal('look'), disks }),
  /** Takes apart what is made of these disks and wipes them, if they still hold exactly `approved`, the marks that the operator was shown. */
  z.strictObject({ do: z.literal('empty'), disks, approved: z.array(z.string()) }),
  /** Says how the disks of a pool differ from these. Writes nothing. */
  z.strictObject({ do: z.literal('compare'), pool: nodePool, disks }),
  /** Makes a pool lie on exactly these disks while it is used. Only empty ones are taken, and nothing on it is lost. */
  z.strictObject({ do: z.literal('arrange'), pool: nodePool, disks }),
  /** Says whether a pool is there, or could be made of these disks. Writes nothing. */
  z.strictObject({ do: z.literal('survey'), pool: nodePool, disks }),
  /** Makes it, if all of them are empty. */
  z.strictObject({ do: z.literal('make'), pool: nodePool, disks }),
  /** Says what DRBD says here, and reads no disk: one may hang. */
  z.strictObject({ do: z.literal('listen') }),
  /** Has DRBD connect to peers again. */
  z.strictObject({ do: z.literal('link'), link }),
  /** Says how well all disks and the memory are, and what DRBD and LVM say. */
  z.strictObject({ do: z.literal('examine') }),
]);
export type Order = z.infer<typeof order>;

const heldDisk = z.object({
  name: diskName,
  path: z.string(),
  sizeBytes: z.number(),
  /** For people: who uses it, then volume groups, signatures and partitions. */
  holds: z.array(z.string()).readonly(),
  /** The same for programs: equal as long as nobody has put something else there. */
  marks: z.array(z.string()).readonly(),
  /** The volume groups and ZFS pools that it is a part of. */
  groups: z.array(z.string()).readonly(),
  lastUse: z.string().optional(),
});
export type HeldDisk = z.infer<typeof heldDisk>;

/** What it answers to `look` and `empty`: how the disks are at the end. */
export const disksAnswer = z.object({
  disks: z.array(heldDisk).readonly(),
  /** Why they cannot be emptied, or were not; none when they can, or are. */
  obstacles: z.array(z.string()).readonly(),
});
export type DisksAnswer = z.infer<typeof disksAnswer>;

const poolDisk = z.object({
  path: z.string(),
  sizeBytes: z.number(),
  serial: z.string().optional(),
  wwid: z.string().optional(),
});
export type PoolDisk = z.infer<typeof poolDisk>;

/** What it answers to `compare` and `arrange`: what the pool has still to take and to give back. */
export const poolAnswer = z.object({
  taken: z.array(poolDisk).readonly(),
  given: z.array(poolDisk).readonly(),
  /** There while the pool misses a disk: its mirrored volumes that still lack a half. */
  degraded: z.array(z.string()).readonly().optional(),
  /** A thin pool has taken a disk, and has still to grow onto it. */
  hasIdleDisk: z.boolean().optional(),
  obstacles: z.array(z.string()).readonly(),
});
export type PoolAnswer = z.infer<typeof poolAnswer>;

/** What it answers to `survey` and `make`. `fresh`: it lies on exactly these disks, and has no volume. */
export const surveyAnswer = z.object({
  state: z.enum(['absent', 'fresh', 'used']),
  obstacles: z.array(z.string()).readonly(),
});
export type SurveyAnswer = z.infer<typeof surveyAnswer>;
