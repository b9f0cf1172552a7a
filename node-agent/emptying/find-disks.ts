import type { DiskName } from '../../core/node-agent/protocol.ts';
import type { BlockDevice } from '../reading/block-device.ts';

export interface FoundDisk {
  readonly name: DiskName;
  readonly disk: BlockDevice;
}

/** Exactly one disk for each name, or why not, in sentences. */
export function findDisks(
  names: readonly DiskName[],
  disks: readonly BlockDevice[],
): { readonly found: readonly FoundDisk[]; readonly problems: readonly string[] } {
  const found: FoundDisk[] = [];
  const problems: string[] = [];
  for (const name of names) {
    const fitting = disks.filter((disk) => ('serial' in name ? disk.serial === name.serial : disk.wwid === name.wwid));
    const [disk, other] = fitting;
    if (disk === undefined) problems.push(`no disk here has the ${renderName(name)}`);
    else if (other !== undefined) problems.push(`${disk.path} and ${other.path} both have the ${renderName(name)}`);
    else if (found.some((one) => one.disk === disk)) problems.push(`${disk.path} is named twice`);
    else found.push({ name, disk });
  }
  return { found, problems };
}

const renderName = (name: DiskName): string => ('serial' in name ? `serial ${name.serial}` : `wwid ${name.wwid}`);
