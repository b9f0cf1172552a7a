import type { DrbdEnd, EndsAnswer } from '../../core/node-agent/drbd-ends.ts';
import { judgeLink } from '../../core/node-agent/judge-link.ts';
import type { Link } from '../../core/node-agent/protocol.ts';
import { minutes } from '../../core/values/millis.ts';
import { keepers } from '../keepers.ts';
import type { NodeWorld } from '../node-world.ts';
import { say } from '../reading/read-node.ts';
import { parseDrbdEnds } from './parse-drbd-ends.ts';

/** What DRBD says on this node now. Fault `node/unread`. */
export const listenToDrbd = async (world: NodeWorld): Promise<EndsAnswer> => ({
  ends: parseDrbdEnds(await say(world, 'drbdsetup', ['events2', '--now', '--statistics', 'all'])),
  obstacles: [],
});

/** Has DRBD connect to peers again. It never takes a volume from who uses it. Fault `node/unread`. */
export async function mendLink(world: NodeWorld, link: Link): Promise<EndsAnswer> {
  const { ends } = await listenToDrbd(world);
  const end = ends.find(({ resource }) => resource === link.resource);
  if (end === undefined) return { ends, obstacles: [`DRBD has no ${link.resource} here`] };
  const obstacles = judgeLink(end, link);
  if (obstacles.length > 0) return { ends, obstacles };
  const satellite = await world.findProcess(keepers.linstor.word);
  if (satellite === undefined) return { ends, obstacles: [keepers.linstor.absent] };
  // The satellite has the files that describe the resource, and the host name and addresses that they speak of.
  const drbdadm = ['--target', String(satellite), '--mount', '--uts', '--net', '--', 'drbdadm'];
  for (const words of commandsFor(end, link)) {
    const { exitCode, errors } = await world.run('nsenter', [...drbdadm, ...words], minutes(2));
    if (exitCode !== 0) return { ends, obstacles: [`drbdadm ${words.join(' ')}: ${errors.trim() || 'was ended'}`] };
  }
  return listenToDrbd(world);
}

const commandsFor = ({ resource, peers }: DrbdEnd, { how, peers: named }: Link): readonly (readonly string[])[] =>
  peers
    .filter(({ name }) => named.includes(name))
    .flatMap(({ name, connection }) => {
      // DRBD 8.4 has one peer, and no name for it.
      const target = peers.length === 1 ? resource : `${resource}:${name}`;
      const connect = how === 'discard' ? ['connect', '--discard-my-data', target] : ['connect', target];
      if (connection === 'StandAlone') return [connect];
      return how === 'connect' ? [] : [['disconnect', target], connect];
    });
