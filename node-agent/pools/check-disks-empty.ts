import type { NodeHost } from '../node-host.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import { readDisk } from '../reading/read-node.ts';

/** Returns a message for each disk that is not empty and so cannot join a pool. Fault `node/unread`. */
export async function checkDisksEmpty(host: NodeHost, disks: readonly BlockDevice[]): Promise<readonly string[]> {
  const problems: string[] = [];
  for (const disk of disks) {
    const { signatures, busy } = await readDisk(host, disk);
    if (signatures.length + busy.length + disk.users.length > 0) problems.push(`${disk.path} is not empty`);
  }
  return problems;
}
