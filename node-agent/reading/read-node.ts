import { defineFault } from '../../core/fault.ts';
import type { Replica } from '../../core/storage/replica.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { type BlockDevice, deviceStack } from './block-device.ts';
import { identifyDisk } from './identify-disk.ts';
import { lastUseProbes } from './last-use.ts';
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

/** One reading of a node's block devices, LVM and DRBD state. */
export interface NodeReading {
  readonly disks: readonly BlockDevice[];
  readonly physical: readonly PhysicalVolume[];
  readonly logical: readonly LogicalVolume[];
  readonly replicas: readonly Replica[];
  /** Mount points by device number. */
  readonly mounts: ReadonlyMap<string, string>;
  readonly swaps: readonly string[];
}

/** The details that require probing an individual disk. */
export interface DiskReading {
  /** The signatures on the disk, its partitions and the devices built on them. */
  readonly signatures: readonly Signature[];
  /** The latest write or change, if the contents record a time. */
  readonly lastUse?: { readonly at: Millis; readonly says: string };
  /** Kernel names of the topmost devices that have an exclusive holder. */
  readonly busy: readonly string[];
}

/** Reads from a failed disk can block for minutes. */
const readTimeout: Millis = minutes(2);

const readFailed = defineFault<{ program: string; why: string }>('node/unread', {
  kind: 'environment',
  title: ({ program, why }) => `${program} could not read the disks: ${why}`,
  state: () => 'Nothing was changed on any disk.',
  remedy: () => 'Check dmesg for an unresponsive disk, then run the same command again.',
});

/**
 * Reads the storage state of the node. Throws `node/unread` on a partial result, which could make a disk look empty.
 */
export async function readNode(host: NodeHost): Promise<NodeReading> {
  const [disks, physical, logical, events, mounts, swaps] = await Promise.all([
    readOutput(host, 'lsblk', lsblkArguments),
    readOutput(host, 'pvs', pvsArguments),
    readOutput(host, 'lvs', lvsArguments),
    // A failure is ignored: a kernel without DRBD has no replicas.
    host.run('drbdsetup', drbdEventsArguments, readTimeout),
    host.readText('/proc/1/mountinfo'),
    host.readText('/proc/swaps'),
  ]);
  const found = parseLsblk(disks).filter(({ type, sizeBytes }) => type === 'disk' && sizeBytes > 0);
  return {
    disks: await Promise.all(found.map((disk) => identifyDisk(host, disk))),
    physical: parsePvs(physical),
    logical: parseLvs(logical),
    replicas: parseDrbdEvents(events.output, 'this'),
    mounts: parseMounts(mounts ?? ''),
    swaps: parseSwaps(swaps ?? ''),
  };
}

/** Probes one disk for signatures, holders and last use. Fault `node/unread`. */
export async function readDisk(host: NodeHost, disk: BlockDevice): Promise<DiskReading> {
  // Skip DRBD devices: opening one that has lost quorum blocks until quorum returns.
  const all = deviceStack(disk).filter(({ name }) => !name.startsWith('drbd'));
  const topDevices = all.filter(({ users }) => users.length === 0);
  const signatures: Signature[] = [];
  const uses: { at: Millis; says: string }[] = [];
  for (const { name, path, mapped = name } of all) {
    const found = parseSignatures(await readOutput(host, 'wipefs', ['--json', '--no-act', path]), mapped);
    signatures.push(...found);
    for (const type of new Set(found.map((one) => one.type))) {
      const probe = lastUseProbes[type];
      if (probe === undefined) continue;
      const { output } = await host.run(probe.program, [...probe.arguments, path], readTimeout);
      const at = probe.find(output);
      if (at !== undefined) uses.push({ at, says: probe.says });
    }
  }
  const claimed = await Promise.all(topDevices.map(({ path }) => host.isInUse(path)));
  const [lastUse] = uses.toSorted((one, other) => other.at - one.at);
  return {
    signatures,
    ...(lastUse === undefined ? {} : { lastUse }),
    busy: topDevices.filter((_, at) => claimed[at]).map(({ name }) => name),
  };
}

/** Runs a program and returns its output. Fault `node/unread` if it fails. */
export async function readOutput(host: NodeHost, program: string, args: readonly string[]): Promise<string> {
  const { exitCode, output, errors } = await host.run(program, args, readTimeout);
  if (exitCode !== 0) throw readFailed({ program, why: errors.trim().split('\n').at(-1) ?? '' });
  return output;
}
