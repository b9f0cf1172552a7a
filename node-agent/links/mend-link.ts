import type { DrbdEnd, EndsAnswer } from '../../core/node-agent/drbd-ends.ts';
import { judgeLink } from '../../core/node-agent/judge-link.ts';
import type { Link } from '../../core/node-agent/protocol.ts';
import { minutes } from '../../core/values/millis.ts';
import { keepers } from '../keepers.ts';
import type { NodeWorld } from '../node-world.ts';
import { say } from '../reading/read-node.ts';
import { parseDrbdEnds } from './parse-drbd-ends.ts';

/** Reads the current DRBD state of this node. Fault `node/unread`. */
export const listenToDrbd = async (world: NodeWorld): Promise<EndsAnswer> => ({
  ends: parseDrbdEnds(await say(world, 'drbdsetup', ['events2', '--now', '--statistics', 'all'])),
  obstacles: [],
});

/** Reconnects a DRBD resource to its peers. Never interrupts a volume that is in use. Fault `node/unread`. */
export async function mendLink(world: NodeWorld, link: Link): Promise<EndsAnswer> {
  const { ends } = await listenToDrbd(world);
  const end = ends.find(({ resource }) => resource === link.resource);
  if (end === undefined) return { ends, obstacles: [`DRBD has no resource ${link.resource} on this node`] };
  const obstacles = judgeLink(end, link);
  if (obstacles.length > 0) return { ends, obstacles };
  const satellite = await world.findProcess(keepers.linstor.word);
  if (satellite === undefined) return { ends, obstacles: [keepers.linstor.absent] };
  // Runs in the satellite's namespaces, which have the resource files and the host name and addresses that those refer
  // to.
  const drbdadm = ['--target', String(satellite), '--mount', '--uts', '--net', '--', 'drbdadm'];
  for (const words of commandsFor(end, link)) {
    const { exitCode, errors } = await world.run('nsenter', [...drbdadm, ...words], minutes(2));
    if (exitCode !== 0)
      return { ends, obstacles: [`drbdadm ${words.join(' ')}: ${errors.trim() || 'was terminated'}`] };
  }
  return listenToDrbd(world);
}

const commandsFor = ({ resource, peers }: DrbdEnd, { how, peers: named }: Link): readonly (readonly string[])[] =>
  peers
    .filter(({ name }) => named.includes(name))
    .flatMap(({ name, connection }) => {
      // DRBD 8.4 has a single, unnamed peer.
      const target = peers.length === 1 ? resource : `${resource}:${name}`;
      const connect = how === 'discard' ? ['connect', '--discard-my-data', target] : ['connect', target];
      if (connection === 'StandAlone') return [connect];
      return how === 'connect' ? [] : [['disconnect', target], connect];
    });
