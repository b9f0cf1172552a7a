import { defineFault } from '../../core/fault.ts';
import type { Replica } from '../../core/storage/replica.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { NodeWorld } from '../node-world.ts';
import { type BlockDevice, takenApart } from './block-device.ts';
import { identifyDisk } from './identify-disk.ts';
import { witnesses } from './last-use.ts';
import { drbdEventsArguments, parseDrbdEvents } from './parse-drbd-events.ts';
import { lsblkArguments, parseLsblk } from './parse-lsblk.ts';
import {
  type LogicalVolume,
  lvsArguments,
  type PhysicalVolume,
  parseLvs,
  parsePvs,
  pvsArguments,
} from './parse-lvm.ts';
import { parseMounts, parseSwaps } from './parse-mounts.ts';
import { parseSignatures, type Signature } from './parse-signatures.ts';

/** What a node says of its disks in one look. */
export interface NodeReading {
  readonly disks: readonly BlockDevice[];
  readonly physical: readonly PhysicalVolume[];
  readonly logical: readonly LogicalVolume[];
  readonly replicas: readonly Replica[];
  /** By the number of the device. */
  readonly mounts: ReadonlyMap<string, string>;
  readonly swaps: readonly string[];
}

/** What only a look at one disk tells. */
export interface DiskReading {
  /** On it, on its partitions, and on what is made of them. */
  readonly signatures: readonly Signature[];
  /** When something on it was written or changed last, as far as what is on it keeps the time. */
  readonly lastUse?: { readonly at: Millis; readonly says: string };
  /** Kernel names of devices that somebody has claimed, and that are no part of another one. */
  readonly busy: readonly string[];
}

/** A disk that has died lets whoever reads it wait for minutes. */
const patience: Millis = minutes(2);

const unread = defineFault<{ program: string; why: string }>('node/unread', {
  kind: 'environment',
  title: ({ program, why }) => `${program} does not say what is on the disks: ${why}`,
  state: () => 'Nothing was changed on any disk.',
  remedy: () => 'See dmesg for a disk that does not answer, and run the same command again.',
});

/** Fault `node/unread`: a part that is missing would look like a disk that is empty. */
export async function readNode(world: NodeWorld): Promise<NodeReading> {
  const [disks, physical, logical, events, mounts, swaps] = await Promise.all([
    say(world, 'lsblk', lsblkArguments),
    say(world, 'pvs', pvsArguments),
    say(world, 'lvs', lvsArguments),
    // Where the kernel has no DRBD it has no replicas.
    world.run('drbdsetup', drbdEventsArguments, patience),
    world.readText('/proc/1/mountinfo'),
    world.readText('/proc/swaps'),
  ]);
  const found = parseLsblk(disks).filter(({ type, sizeBytes }) => type === 'disk' && sizeBytes > 0);
  return {
    disks: await Promise.all(found.map((disk) => identifyDisk(world, disk))),
    physical: parsePvs(physical),
    logical: parseLvs(logical),
    replicas: parseDrbdEvents(events.output, 'this'),
    mounts: parseMounts(mounts ?? ''),
    swaps: parseSwaps(swaps ?? ''),
  };
}

/** Fault `node/unread`. */
export async function readDisk(world: NodeWorld, disk: BlockDevice): Promise<DiskReading> {
  // Whoever opens a device of DRBD that has lost its majority waits for as long as that lasts.
  const all = takenApart(disk).filter(({ name }) => !name.startsWith('drbd'));
  const ends = all.filter(({ users }) => users.length === 0);
  const signatures: Signature[] = [];
  const uses: { at: Millis; says: string }[] = [];
  for (const { name, path, mapped = name } of all) {
    const found = parseSignatures(await say(world, 'wipefs', ['--json', '--no-act', path]), mapped);
    signatures.push(...found);
    for (const type of new Set(found.map((one) => one.type))) {
      const witness = witnesses[type];
      if (witness === undefined) continue;
      const { output } = await world.run(witness.program, [...witness.arguments, path], patience);
      const at = witness.find(output);
      if (at !== undefined) uses.push({ at, says: witness.says });
    }
  }
  const claimed = await Promise.all(ends.map(({ path }) => world.isInUse(path)));
  const [lastUse] = uses.toSorted((one, other) => other.at - one.at);
  return {
    signatures,
    ...(lastUse === undefined ? {} : { lastUse }),
    busy: ends.filter((_, at) => claimed[at]).map(({ name }) => name),
  };
}

/** What a program prints. Fault `node/unread` when it fails. */
export async function say(world: NodeWorld, program: string, args: readonly string[]): Promise<string> {
  const { exitCode, output, errors } = await world.run(program, args, patience);
  if (exitCode !== 0) throw unread({ program, why: errors.trim().split('\n').at(-1) ?? '' });
  return output;
}
