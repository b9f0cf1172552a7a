import type { DiskContents, DiskName } from '../../core/node-agent/protocol.ts';
import type { Millis } from '../../core/values/millis.ts';
import { deviceStack } from '../reading/block-device.ts';
import { zpoolsOf } from '../reading/parse-signatures.ts';
import type { NodeReading } from '../reading/read-node.ts';
import { type ProbedDisk, physicalVolumesOn } from './plan-wipe.ts';

/** Describes a disk for the operator before a wipe: devices in use, then volume groups, then signatures. */
export function describeDisk(name: DiskName, reading: NodeReading, read: ProbedDisk): DiskContents {
  const { disk, signatures, busy, lastUse } = read;
  const groups = physicalVolumesOn(disk, reading.physical).filter(({ group }) => group !== '');
  return {
    ...{ name, path: disk.path, sizeBytes: disk.sizeBytes },
    holds: [
      ...deviceStack(disk)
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
