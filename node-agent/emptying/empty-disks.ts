import type { DiskName, DisksAnswer } from '../../core/node-agent/protocol.ts';
import { seconds } from '../../core/values/millis.ts';
import type { NodeWorld } from '../node-world.ts';
import { readDisk, readNode } from '../reading/read-node.ts';
import { describeDisk } from './describe-disk.ts';
import { findDisks } from './find-disks.ts';
import { type EmptyingVerdict, judgeEmptying } from './judge-emptying.ts';

interface Look extends DisksAnswer {
  readonly verdict: EmptyingVerdict;
}

/** Reports the contents of the disks and whether they can be wiped now. Read-only. Fault `node/unread`. */
export async function lookAtDisks(world: NodeWorld, names: readonly DiskName[]): Promise<Look> {
  const reading = await readNode(world);
  const { found, problems } = findDisks(names, reading.disks);
  const read = [];
  for (const { name, disk } of found) read.push({ name, disk, ...(await readDisk(world, disk)) });
  const verdict = judgeEmptying(reading, read);
  const obstacles = [...problems, ...(verdict.kind === 'refused' ? verdict.obstacles : [])];
  return { disks: read.map((one) => describeDisk(one.name, reading, one)), obstacles, verdict };
}

/**
 * Removes the devices built on the disks and wipes them, if their contents were approved and nothing prevents it. Stops
 * at the first failed command; the response shows what remains. Fault `node/unread`.
 */
export async function emptyDisks(
  world: NodeWorld,
  names: readonly DiskName[],
  approved: readonly string[],
): Promise<DisksAnswer> {
  const { verdict, ...before } = await lookAtDisks(world, names);
  if (verdict.kind === 'refused' || before.obstacles.length > 0) return before;
  const marks = before.disks.flatMap((disk) => disk.marks);
  const surprise = marks.find((mark) => !approved.includes(mark));
  if (surprise !== undefined) return { ...before, obstacles: [`wiping ${surprise} was not approved`] };

  const failures: string[] = [];
  for (const [program, ...args] of verdict.commands) {
    const { exitCode, errors } = await world.run(program, args, seconds(60));
    if (exitCode === 0) continue;
    failures.push(`${program} ${args.join(' ')}: ${errors.trim() || 'timed out after 1 minute'}`);
    break;
  }
  const { disks, obstacles } = await lookAtDisks(world, names);
  const left = disks.flatMap(({ path, marks: still }) =>
    still.length > 0 ? [`${path} still holds ${still.join(', ')}`] : [],
  );
  return { disks, obstacles: [...failures, ...left, ...(left.length > 0 ? obstacles : [])] };
}
