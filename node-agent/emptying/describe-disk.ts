import type { DiskName, HeldDisk } from '../../core/node-agent/protocol.ts';
import type { Millis } from '../../core/values/millis.ts';
import { takenApart } from '../reading/block-device.ts';
import { zpoolsOf } from '../reading/parse-signatures.ts';
import type { NodeReading } from '../reading/read-node.ts';
import { type ReadDisk, volumesOn } from './judge-emptying.ts';

/** Describes a disk for the operator before a wipe: devices in use, then volume groups, then signatures. */
export function describeDisk(name: DiskName, reading: NodeReading, read: ReadDisk): HeldDisk {
  const { disk, signatures, busy, lastUse } = read;
  const groups = volumesOn(disk, reading.physical).filter(({ group }) => group !== '');
  return {
    ...{ name, path: disk.path, sizeBytes: disk.sizeBytes },
    holds: [
      ...takenApart(disk)
        .filter((device) => busy.includes(device.name))
        .map((device) => `${device.mapped ?? device.name} in use`),
      ...groups.map(({ group, groupId }) => {
        const volumes = reading.logical.filter((volume) => volume.groupId === groupId).map((volume) => volume.name);
        return `volume group ${group} with ${volumes.join(', ') || 'no volumes'}`;
      }),
      // Some formats have two headers, which would be listed twice.
      ...new Set(
        signatures.map(({ type, label, on }) => `${type}${label === undefined ? '' : ` "${label}"`} on ${on}`),
      ),
    ],
    groups: [...new Set([...groups.map(({ group }) => group), ...zpoolsOf(signatures)])],
    marks: [
      ...groups.map(({ groupId }) => `volume group ${groupId}`),
      ...signatures.map(({ type, on, offset, uuid = '' }) => `${type} ${uuid} at ${offset} of ${on}`),
    ].toSorted(),
    ...(lastUse === undefined ? {} : { lastUse: `${lastUse.says} ${renderMoment(lastUse.at)}` }),
  };
}

// oxlint-disable-next-line no-restricted-globals -- writes a moment, does not read the clock
const renderMoment = (at: Millis) => new Date(at).toISOString();
