import { type Millis, millis } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';

/** A program that reports when a device was last written, and how to parse its output. */
interface LastUseProbe {
  readonly program: string;
  readonly arguments: readonly string[];
  /** The verb shown in the plan. */
  readonly says: string;
  find(output: string): Millis | undefined;
}

const latest = (output: string, line: RegExp): Millis | undefined => {
  const times = [...output.matchAll(line)].map(([, seconds]) => Number(seconds) * 1000);
  return times.length === 0 ? undefined : millis(Math.max(...times));
};

const ext: LastUseProbe = {
  ...{ program: 'dumpe2fs', arguments: ['-h'], says: 'written' },
  // The line has no time zone; the agent runs in UTC.
  find: (output) => {
    const [, written] = /^Last write time: +(.+)$/m.exec(output) ?? [];
    return written === undefined ? undefined : parseTimestamp(`${written} UTC`);
  },
};

/** Probes by signature type. Other formats do not record a time. */
export const lastUseProbes: Readonly<Record<string, LastUseProbe>> = {
  ...{ ext2: ext, ext3: ext, ext4: ext },
  linux_raid_member: {
    ...{ program: 'mdadm', arguments: ['--examine', '--export'], says: 'written' },
    find: (output) => latest(output, /^MD_UPDATE_TIME=(\d+)$/gm),
  },
  LVM2_member: {
    ...{ program: 'pvck', arguments: ['--dump', 'metadata'], says: 'changed' },
    // Matches the creation time of each volume and of the metadata itself, which is rewritten on every change.
    find: (output) => latest(output, /^creation_time = (\d+)/gm),
  },
};
