import { seconds } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { zpool } from '../pools/pool-commands.ts';
import type { NodeReading } from '../reading/read-node.ts';

/** The health of a group of disks, such as `volume group linstor_data`. */
export interface GroupHealth {
  readonly what: string;
  readonly troubles: readonly string[];
}

/** Reports the health of a node's volume groups, arrays and ZFS pools. */
export async function examineGroups(host: NodeHost, reading: NodeReading): Promise<readonly GroupHealth[]> {
  const [program, ...args] = zpool('list', '-H', '-o', 'name,health');
  // A node without ZFS prints nothing.
  const { exitCode, output } = await host.run(program, args, seconds(30));
  const isZfsUnresponsive = exitCode !== 0 && (await host.readText('/sys/module/zfs/initstate')) !== undefined;
  const mdstat = (await host.readText('/proc/mdstat')) ?? '';
  const targets = await host.run('dmsetup', ['status', '--noflush', '--target', 'raid'], seconds(30));
  return [
    ...volumeGroups(reading),
    ...(isZfsUnresponsive ? [{ what: 'zpool', troubles: ['is not responding'] }] : []),
    // One letter per mirror leg: `A` is in sync, `a` is syncing, `D` has failed.
    ...[...targets.output.matchAll(/^(\S+): \d+ \d+ raid \S+ \d+ (\S+)/gm)].map(([, name = '', legs = '']) => ({
      what: `mirror ${name}`,
      troubles: /^A+$/.test(legs) ? [] : [/^[Aa]+$/.test(legs) ? 'is rebuilding' : 'has a failed mirror leg'],
    })),
    ...[...mdstat.matchAll(/^(md\S+) : (\S+).*\n(.*)/gm)].map(([, name = '', state, disks = '']) => ({
      what: `array ${name}`,
      troubles: state === 'active' && !/\[U*_[U_]*\]/.test(disks) ? [] : ['is missing a disk'],
    })),
    ...[...output.matchAll(/^(\S+)\t(\S+)$/gm)].map(([, name = '', health = '']) => ({
      what: `zpool ${name}`,
      troubles: health === 'ONLINE' ? [] : [`is ${health}`],
    })),
  ];
}

const volumeGroups = ({ physical, logical }: NodeReading): readonly GroupHealth[] =>
  [
    ...Map.groupBy(
      physical.filter(({ group }) => group !== ''),
      ({ group }) => group,
    ),
  ].map(([group, members]) => ({
    what: `volume group ${group}`,
    troubles: [
      ...(members.some(({ isMissing }) => isMissing) ? ['is missing a disk'] : []),
      ...logical
        .filter(({ groupId }) => members.some((member) => member.groupId === groupId))
        .flatMap(({ name, usedPercent = 0, metadataPercent }) =>
          metadataPercent !== undefined && Math.max(usedPercent, metadataPercent) > 90
            ? [`${name} has used ${usedPercent}% of its data space and ${metadataPercent}% of its metadata space`]
            : [],
        ),
    ],
  }));
