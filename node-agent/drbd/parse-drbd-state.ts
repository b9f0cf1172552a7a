import type { DrbdResourceState } from '../../core/node-agent/drbd-state.ts';
import { groupDrbdEvents, textOf } from '../reading/parse-drbd-events.ts';

/** DRBD 8.4 omits the name of its only peer while it is StandAlone. */
const peerOf = (facts: ReadonlyMap<string, string>) => facts.get('conn-name') ?? 'peer';

/** Parses the output of `drbdsetup events2 --now --statistics`. */
export const parseDrbdState = (output: string): readonly DrbdResourceState[] =>
  groupDrbdEvents(output).map(({ resource, of }) => ({
    resource,
    role: textOf(of('resource')[0], 'role'),
    isClient: allHave(of('device'), 'client', 'yes'),
    isUpToDate: allHave(of('device'), 'disk', 'UpToDate'),
    peers: of('connection').map((link) => {
      const name = peerOf(link);
      const devices = of('peer-device').filter((facts) => peerOf(facts) === name);
      return {
        name,
        connection: textOf(link, 'connection'),
        role: textOf(link, 'role'),
        isClient: allHave(devices, 'peer-client', 'yes'),
        isSource: devices.some((facts) => facts.get('replication') === 'SyncTarget'),
        outOfSyncKiB: devices.reduce((sum, facts) => sum + Number(facts.get('out-of-sync') ?? 0), 0),
      };
    }),
  }));

const allHave = (lines: readonly ReadonlyMap<string, string>[], key: string, value: string) =>
  lines.length > 0 && lines.every((facts) => facts.get(key) === value);
