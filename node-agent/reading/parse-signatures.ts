import { z } from 'zod';

/** A file system, RAID or partition table signature. One disk may have several, from different owners. */
export interface Signature {
  /** The device: `sda1`, or its device mapper name. */
  readonly on: string;
  /** `ext4`, `LVM2_member`, `gpt`, … */
  readonly type: string;
  readonly offset: string;
  readonly uuid?: string;
  readonly label?: string;
}

const text = z.string().nullish();
const answer = z.object({
  signatures: z.array(z.object({ type: z.string(), offset: z.string(), uuid: text, label: text })),
});

/** Parses `wipefs --json --no-act` for one device. Some versions print nothing for an empty device. */
export function parseSignatures(output: string, on: string): readonly Signature[] {
  if (output.trim() === '') return [];
  return answer.parse(JSON.parse(output)).signatures.map(({ type, offset, uuid, label }) => ({
    ...{ on, type, offset },
    ...(uuid ? { uuid } : {}),
    ...(label ? { label } : {}),
  }));
}

/** Lists the ZFS pools that a disk with these signatures belongs to. */
export const zpoolsOf = (signatures: readonly Signature[]): readonly string[] =>
  signatures.flatMap(({ type, label }) => (type === 'zfs_member' && label !== undefined ? [label] : []));
