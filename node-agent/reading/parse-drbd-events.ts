import type { Replica } from '../../core/storage/replica.ts';

/** The `drbdsetup` arguments for `parseDrbdEvents`. They work with every DRBD version; 8.4 has no JSON output. */
export const drbdEventsArguments = ['events2', '--now', 'all'];

type Facts = ReadonlyMap<string, string>;

/** Groups lines of the form `exists KIND key:value …` by resource and then by kind. */
export function groupDrbdEvents(
  output: string,
): readonly { readonly resource: string; readonly of: (kind: string) => readonly Facts[] }[] {
  const lines = output.split('\n').flatMap((line) => {
    const [, kind = '', words = ''] = /(?:^| )exists (\S+) (.+)$/.exec(line) ?? [];
    const facts = new Map(words.split(' ').map((word) => [word.split(':', 1)[0] ?? '', word.replace(/^[^:]*:/, '')]));
    return kind === '' ? [] : [{ kind, facts, resource: facts.get('name') ?? '' }];
  });
  return lines
    .filter(({ kind }) => kind === 'resource')
    .map(({ resource }) => ({
      resource,
      of: (kind) => lines.filter((line) => line.kind === kind && line.resource === resource).map(({ facts }) => facts),
    }));
}

export const textOf = (facts: Facts | undefined, key: string): string => facts?.get(key) ?? 'unknown';

/** Parses the current state of this node's DRBD resources and their peers. */
export function parseDrbdEvents(output: string, node: string): readonly Replica[] {
  return groupDrbdEvents(output).map(({ resource, of }) => {
    const devices = of('device');
    const peers = of('peer-device');
    return {
      ...{ resource, node, flags: [], hasDrbd: true },
      isDiskless: devices.length > 0 && devices.every((facts) => facts.get('client') === 'yes'),
      minors: devices.map((facts) => Number(facts.get('minor'))),
      connections: Object.fromEntries(
        of('connection').map((facts) => [textOf(facts, 'conn-name'), textOf(facts, 'connection')]),
      ),
      volumes: devices.map((device) => ({
        number: Number(device.get('volume')),
        diskState: textOf(device, 'disk'),
        replication: Object.fromEntries(
          peers
            .filter((facts) => facts.get('volume') === device.get('volume'))
            .map((facts) => [textOf(facts, 'conn-name'), textOf(facts, 'replication')]),
        ),
      })),
    };
  });
}
