import { z } from 'zod';
import type { BlockDevice } from './block-device.ts';

const columns = 'NAME,KNAME,PATH,MAJ:MIN,TYPE,SIZE,MODEL,SERIAL,WWN';

/** The `lsblk` arguments for `parseLsblk`. */
export const lsblkArguments = ['--json', '--bytes', '--output', columns];

const text = z.string().nullish();

const entry = z.object({
  name: z.string(),
  kname: z.string(),
  path: z.string(),
  'maj:min': z.string(),
  type: z.string(),
  size: z.number(),
  model: text,
  serial: text,
  wwn: text,
  get children(): z.ZodOptional<z.ZodArray<typeof entry>> {
    return z.array(entry).optional();
  },
});

/** Parses every disk with the devices built on it. Throws on any other output. */
export const parseLsblk = (output: string): readonly BlockDevice[] =>
  z
    .object({ blockdevices: z.array(entry) })
    .parse(JSON.parse(output))
    .blockdevices.map(deviceOf);

function deviceOf(row: z.infer<typeof entry>): BlockDevice {
  const texts = {
    ...{ model: row.model, serial: row.serial, wwid: wwidOf(row.wwn) },
    mapped: row.kname.startsWith('dm-') ? row.name : undefined,
  };
  const known = Object.entries(texts).flatMap(([key, value]) => (value?.trim() ? [[key, value.trim()] as const] : []));
  return {
    ...{ name: row.kname, path: row.path, number: row['maj:min'], type: row.type, sizeBytes: row.size },
    ...Object.fromEntries(known),
    users: (row.children ?? []).map(deviceOf),
  };
}

/** Converts udev's `0x5000c5…` to `naa.5000c5…`, the form that Talos and the kernel use. */
const wwidOf = (wwn: string | null | undefined) => wwn?.replace(/^0x/, 'naa.');
