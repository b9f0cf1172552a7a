import { defineFault } from '../../../core/fault.ts';
import { type Disk, systemArrayName, writtenDisks } from '../../../core/machines/machine.ts';
import { installDiskExpression, installDiskPath, installDiskSelector } from '../../document/install-disk-selector.ts';
import type { TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';

export const mirrorNeedsLayout = defineFault<{ machine: string }>('talos/mirror-needs-layout', {
  kind: 'operator',
  exitCode: 4,
  title: ({ machine }) =>
    `${machine}: mirrorDisk needs the config layout of Talos 1.14, but its patches need an older one`,
  state: () => 'No machine config was generated, and no disk was written.',
  remedy: () =>
    'Rewrite the patches that rackwright validate warns about as Talos 1.14 documents, or remove mirrorDisk.',
});

const hasSymlink = (path: string): string => `${JSON.stringify(path)} in disk.symlinks`;

function expressionFor(disk: Disk, machine: string): string {
  const path = installDiskPath(disk);
  return path === undefined ? installDiskExpression(installDiskSelector(disk, machine)) : hasSymlink(path);
}

/** The CEL expression for the disk that Talos installs on: the array, if the system disk is mirrored. */
export const installTargetExpression = ({ machine, installDisk }: MachineConfigRequest): string =>
  machine.disk.mirror === undefined
    ? expressionFor(installDisk, machine.name)
    : hasSymlink(`/dev/disk/by-id/md-name-talos:${systemArrayName}`);

/** Builds the RAID 1 array of a mirrored system disk. Firmware can boot from either member only with metadata 1.0. */
export function systemArray(contract: TalosContract, { machine, installDisk }: MachineConfigRequest): PlainDocument[] {
  if (machine.disk.mirror === undefined) return [];
  const match = writtenDisks(installDisk)
    .map((disk) => `(${expressionFor(disk, machine.name)})`)
    .join(' || ');
  return [
    configDocument(contract, 'RAIDArrayConfig', {
      name: systemArrayName,
      level: 'raid1',
      metadata: '1.0',
      provisioning: { volumeSelector: { match } },
    }),
  ];
}
