import type { DiskName, DisksResponse } from '../../core/node-agent/protocol.ts';
import { seconds } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { readDisk, readNode } from '../reading/read-node.ts';
import { describeDisk } from './describe-disk.ts';
import { findDisks } from './find-disks.ts';
import { planDiskWipe, type WipeVerdict } from './plan-wipe.ts';

interface DiskInspection extends DisksResponse {
  readonly verdict: WipeVerdict;
}

/** Reports the contents of the disks and whether they can be wiped now. Read-only. Fault `node/unread`. */
export async function inspectNodeDisks(host: NodeHost, names: readonly DiskName[]): Promise<DiskInspection> {
  const reading = await readNode(host);
  const { found, problems } = findDisks(names, reading.disks);
  const read = [];
  for (const { name, disk } of found) read.push({ name, disk, ...(await readDisk(host, disk)) });
  const verdict = planDiskWipe(reading, read);
  const obstacles = [...problems, ...(verdict.kind === 'refused' ? verdict.obstacles : [])];
  return { disks: read.map((one) => describeDisk(one.name, reading, one)), obstacles, verdict };
}

/**
 * Removes the devices built on the disks and wipes them, if their contents were approved and nothing prevents it. Stops
 * at the first failed command; the response shows what remains. Fault `node/unread`.
 */
export async function wipeNodeDisks(
  host: NodeHost,
  names: readonly DiskName[],
  approved: readonly string[],
): Promise<DisksResponse> {
  const { verdict, ...before } = await inspectNodeDisks(host, names);
  if (verdict.kind === 'refused' || before.obstacles.length > 0) return before;
  const marks = before.disks.flatMap((disk) => disk.marks);
  const unapproved = marks.find((mark) => !approved.includes(mark));
  if (unapproved !== undefined) return { ...before, obstacles: [`wiping ${unapproved} was not approved`] };

  const failures: string[] = [];
  for (const [program, ...args] of verdict.commands) {
    const { exitCode, errors } = await host.run(program, args, seconds(60));
    if (exitCode === 0) continue;
    failures.push(`${program} ${args.join(' ')}: ${errors.trim() || 'timed out after 1 minute'}`);
    break;
  }
  const { disks, obstacles } = await inspectNodeDisks(host, names);
  const left = disks.flatMap(({ path, marks: still }) =>
    still.length > 0 ? [`${path} still holds ${still.join(', ')}`] : [],
  );
  return { disks, obstacles: [...failures, ...left, ...(left.length > 0 ? obstacles : [])] };
}
