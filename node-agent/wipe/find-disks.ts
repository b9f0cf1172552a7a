import { isSameSerial } from '../../core/machines/same-serial.ts';
import type { DiskName } from '../../core/node-agent/protocol.ts';
import type { BlockDevice } from '../reading/block-device.ts';

export interface FoundDisk {
  readonly name: DiskName;
  readonly disk: BlockDevice;
}

/** Resolves each name to exactly one disk. `problems` describes the names that do not resolve. */
export function findDisks(
  names: readonly DiskName[],
  disks: readonly BlockDevice[],
): { readonly found: readonly FoundDisk[]; readonly problems: readonly string[] } {
  const found: FoundDisk[] = [];
  const problems: string[] = [];
  for (const name of names) {
    const equal = disks.filter((disk) => ('serial' in name ? disk.serial === name.serial : disk.wwid === name.wwid));
    const fitting =
      equal.length === 0 && 'serial' in name ? disks.filter((disk) => isSameSerial(name.serial, disk.serial)) : equal;
    const [disk, other] = fitting;
    if (disk === undefined) problems.push(`no disk on this node has the ${renderName(name)}`);
    else if (other !== undefined) problems.push(`${disk.path} and ${other.path} both have the ${renderName(name)}`);
    else if (found.some((one) => one.disk === disk)) problems.push(`${disk.path} is selected twice`);
    else found.push({ name, disk });
  }
  return { found, problems };
}

const renderName = (name: DiskName): string => ('serial' in name ? `serial ${name.serial}` : `wwid ${name.wwid}`);
