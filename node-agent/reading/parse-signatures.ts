import { z } from 'zod';

/** Something on a disk or partition that a program would recognise. One disk may have several, of several owners. */
export interface Signature {
  /** `sda1`, or what the device mapper calls it. */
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

/** What `wipefs --json --no-act` says of one device; some versions say nothing at all when there is nothing. */
export function parseSignatures(output: string, on: string): readonly Signature[] {
  if (output.trim() === '') return [];
  return answer.parse(JSON.parse(output)).signatures.map(({ type, offset, uuid, label }) => ({
    ...{ on, type, offset },
    ...(uuid ? { uuid } : {}),
    ...(label ? { label } : {}),
  }));
}

/** The pools of ZFS that a disk with these signatures is a part of. */
export const zpoolsOf = (signatures: readonly Signature[]): readonly string[] =>
  signatures.flatMap(({ type, label }) => (type === 'zfs_member' && label !== undefined ? [label] : []));
