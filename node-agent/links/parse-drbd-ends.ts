import type { DrbdEnd } from '../../core/node-agent/drbd-ends.ts';
import { groupDrbdEvents, textOf } from '../reading/parse-drbd-events.ts';

/** DRBD 8.4 omits the name of its only peer while it is StandAlone. */
const peerOf = (facts: ReadonlyMap<string, string>) => facts.get('conn-name') ?? 'peer';

/** Parses the output of `drbdsetup events2 --now --statistics`. */
export const parseDrbdEnds = (output: string): readonly DrbdEnd[] =>
  groupDrbdEvents(output).map(({ resource, of }) => ({
    resource,
    role: textOf(of('resource')[0], 'role'),
    isClient: allSay(of('device'), 'client', 'yes'),
    isUpToDate: allSay(of('device'), 'disk', 'UpToDate'),
    peers: of('connection').map((link) => {
      const name = peerOf(link);
      const devices = of('peer-device').filter((facts) => peerOf(facts) === name);
      return {
        name,
        connection: textOf(link, 'connection'),
        role: textOf(link, 'role'),
        isClient: allSay(devices, 'peer-client', 'yes'),
        isSource: devices.some((facts) => facts.get('replication') === 'SyncTarget'),
        outOfSyncKiB: devices.reduce((sum, facts) => sum + Number(facts.get('out-of-sync') ?? 0), 0),
      };
    }),
  }));

const allSay = (lines: readonly ReadonlyMap<string, string>[], key: string, value: string) =>
  lines.length > 0 && lines.every((facts) => facts.get(key) === value);
