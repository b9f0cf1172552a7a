import type { Replica, StorageNode } from '../../../cluster/index.ts';

/** Marks that a replica without data always has. Every other one means that something is on its way. */
const lasting = new Set(['DISKLESS', 'DRBD_DISKLESS', 'TIE_BREAKER']);

/**
 * Why a resource is not whole, in sentences; none when all is well. It is when each of its nodes is online, each copy says that it is
 * up to date, and each pair says from both ends that it is connected and in step. What nobody says is a trouble, too.
 */
export function resourceTroubles(
  replicas: readonly Replica[],
  nodes: readonly StorageNode[],
): readonly [string, ...string[]] | readonly [] {
  const numbers = [...new Set(replicas.flatMap(({ volumes }) => volumes.map(({ number }) => number)))];
  const [first, ...more] = [
    ...replicas.flatMap(({ node }) => nodeTroubles(node, nodes)),
    ...replicas.flatMap(({ node, flags }) =>
      flags.filter((flag) => !lasting.has(flag)).map((flag) => `its replica on ${node} is marked ${flag}`),
    ),
    ...replicas.flatMap((replica) => diskTroubles(replica, numbers)),
    ...replicas.flatMap((replica) =>
      replicas.filter((peer) => peer !== replica).flatMap((peer) => linkTroubles(replica, peer, numbers)),
    ),
  ];
  return first === undefined ? [] : [first, ...more];
}

/** Why a node cannot be counted on. */
export function nodeTroubles(name: string, nodes: readonly StorageNode[]): readonly string[] {
  const node = nodes.find((one) => one.name === name);
  if (node === undefined) return [`LINSTOR does not know ${name}`];
  if (node.connection !== 'ONLINE') return [`LINSTOR calls ${name} ${node.connection}`];
  return node.flags.map((flag) => `${name} is marked ${flag}`);
}

function diskTroubles({ node, hasDrbd, isDiskless, volumes }: Replica, numbers: readonly number[]): readonly string[] {
  if (!hasDrbd || isDiskless) return [];
  if (numbers.length === 0) return [`${node} says nothing of its volumes`];
  return numbers.flatMap((number) => {
    const state = volumes.find((volume) => volume.number === number)?.diskState;
    if (state === 'UpToDate') return [];
    return [state === undefined ? `${node} does not say whether its copy is good` : `the copy on ${node} is ${state}`];
  });
}

/** What one end says of the other: its own disk it calls up to date also when it was cut off long ago. */
function linkTroubles(replica: Replica, peer: Replica, numbers: readonly number[]): readonly string[] {
  const { node, connections, volumes } = replica;
  // Two without data have nothing to tell each other, and a tie-breaker often says nothing at all: then those with data are heard.
  if (!replica.hasDrbd || (replica.isDiskless && (peer.isDiskless || isSilent(replica)))) return [];
  const connection = connections[peer.node];
  if (connection === undefined) return [`${node} does not say whether it reaches ${peer.node}`];
  if (connection !== 'Connected') return [`${node} says of ${peer.node}: ${connection}`];
  return numbers.flatMap((number) => {
    const state = volumes.find((volume) => volume.number === number)?.replication[peer.node];
    if (state === 'Established') return [];
    return [
      state === undefined
        ? `${node} does not say whether it is in step with ${peer.node}`
        : `${node} says of ${peer.node}: ${state}`,
    ];
  });
}

const isSilent = ({ connections, volumes }: Replica): boolean =>
  Object.keys(connections).length === 0 &&
  volumes.every(({ diskState, replication }) => diskState === undefined && Object.keys(replication).length === 0);
