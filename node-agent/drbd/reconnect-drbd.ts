import type { DrbdResourceState, DrbdResponse } from '../../core/node-agent/drbd-state.ts';
import type { LinkCommand } from '../../core/node-agent/protocol.ts';
import { validateLinkCommand } from '../../core/node-agent/validate-link-command.ts';
import { minutes } from '../../core/values/millis.ts';
import type { NodeHost } from '../node-host.ts';
import { provisioners } from '../provisioners.ts';
import { readOutput } from '../reading/read-node.ts';
import { parseDrbdState } from './parse-drbd-state.ts';

/** Reads the current DRBD state of this node. Fault `node/unread`. */
export const readDrbdState = async (host: NodeHost): Promise<DrbdResponse> => ({
  ends: parseDrbdState(await readOutput(host, 'drbdsetup', ['events2', '--now', '--statistics', 'all'])),
  obstacles: [],
});

/** Reconnects a DRBD resource to its peers. Never interrupts a volume that is in use. Fault `node/unread`. */
export async function reconnectDrbd(host: NodeHost, link: LinkCommand): Promise<DrbdResponse> {
  const { ends } = await readDrbdState(host);
  const end = ends.find(({ resource }) => resource === link.resource);
  if (end === undefined) return { ends, obstacles: [`DRBD has no resource ${link.resource} on this node`] };
  const obstacles = validateLinkCommand(end, link);
  if (obstacles.length > 0) return { ends, obstacles };
  const satellite = await host.findProcess(provisioners.linstor.word);
  if (satellite === undefined) return { ends, obstacles: [provisioners.linstor.absent] };
  // Runs in the satellite's namespaces, which have the resource files and the host name and addresses that those refer
  // to.
  const drbdadm = ['--target', String(satellite), '--mount', '--uts', '--net', '--', 'drbdadm'];
  for (const args of commandsFor(end, link)) {
    const { exitCode, errors } = await host.run('nsenter', [...drbdadm, ...args], minutes(2));
    if (exitCode !== 0) return { ends, obstacles: [`drbdadm ${args.join(' ')}: ${errors.trim() || 'was terminated'}`] };
  }
  return readDrbdState(host);
}

const commandsFor = (
  { resource, peers }: DrbdResourceState,
  { how, peers: named }: LinkCommand,
): readonly (readonly string[])[] =>
  peers
    .filter(({ name }) => named.includes(name))
    .flatMap(({ name, connection }) => {
      // DRBD 8.4 has a single, unnamed peer.
      const target = peers.length === 1 ? resource : `${resource}:${name}`;
      const connect = how === 'discard' ? ['connect', '--discard-my-data', target] : ['connect', target];
      if (connection === 'StandAlone') return [connect];
      return how === 'connect' ? [] : [['disconnect', target], connect];
    });
