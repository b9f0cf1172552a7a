import { type Millis, millis } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';

/** Who tells when something on a device was written last, and where in its answer. */
interface Witness {
  readonly program: string;
  readonly arguments: readonly string[];
  /** In the words of the one who reads the plan. */
  readonly says: string;
  find(output: string): Millis | undefined;
}

const latest = (output: string, line: RegExp): Millis | undefined => {
  const times = [...output.matchAll(line)].map(([, seconds]) => Number(seconds) * 1000);
  return times.length === 0 ? undefined : millis(Math.max(...times));
};

const ext: Witness = {
  ...{ program: 'dumpe2fs', arguments: ['-h'], says: 'written' },
  // The time zone of the agent is UTC, and the line does not name it.
  find: (output) => {
    const [, written] = /^Last write time: +(.+)$/m.exec(output) ?? [];
    return written === undefined ? undefined : parseTimestamp(`${written} UTC`);
  },
};

/** By what lies on the device. Others do not keep the time. */
export const witnesses: Readonly<Record<string, Witness>> = {
  ...{ ext2: ext, ext3: ext, ext4: ext },
  linux_raid_member: {
    ...{ program: 'mdadm', arguments: ['--examine', '--export'], says: 'written' },
    find: (output) => latest(output, /^MD_UPDATE_TIME=(\d+)$/gm),
  },
  LVM2_member: {
    ...{ program: 'pvck', arguments: ['--dump', 'metadata'], says: 'changed' },
    // Of this text, which is written anew with each change, and of each volume.
    find: (output) => latest(output, /^creation_time = (\d+)/gm),
  },
};
