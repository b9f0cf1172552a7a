import type { Replica, StorageNode } from '../../../cluster/index.ts';

/** Marks that a replica without data always has. Every other one means that something is on its way. */
const lasting = new Set(['DISKLESS', 'DRBD_DISKLESS', 'TIE_BREAKER']);

/** One reason why a DRBD resource is not healthy. */
export interface ResourceFinding {
  readonly message: string;
  /** The connection is StandAlone. DRBD does not reconnect by itself, so waiting does not help. */
  readonly isStandAlone?: boolean;
}

/**
 * Lists why a resource is not healthy. It is healthy when all its nodes are online, every replica is UpToDate, and
 * every pair reports Connected and Established from both ends. A state that is not reported counts as a problem.
 */
export function resourceFindings(
  replicas: readonly Replica[],
  nodes: readonly StorageNode[],
): readonly ResourceFinding[] {
  const numbers = [...new Set(replicas.flatMap(({ volumes }) => volumes.map(({ number }) => number)))];
  const messages = [
    ...replicas.flatMap(({ node }) => nodeTroubles(node, nodes)),
    ...replicas.flatMap(({ node, flags }) =>
      flags.filter((flag) => !lasting.has(flag)).map((flag) => `its replica on ${node} is marked ${flag}`),
    ),
    ...replicas.flatMap((replica) => diskTroubles(replica, numbers)),
  ];
  return [
    ...messages.map((message) => ({ message })),
    ...replicas.flatMap((replica) =>
      replicas.filter((peer) => peer !== replica).flatMap((peer) => linkTroubles(replica, peer, numbers)),
    ),
  ];
}

/** The messages of `resourceFindings`; empty when the resource is healthy. */
export function resourceTroubles(
  replicas: readonly Replica[],
  nodes: readonly StorageNode[],
): readonly [string, ...string[]] | readonly [] {
  const [first, ...more] = resourceFindings(replicas, nodes).map(({ message }) => message);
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
function linkTroubles(replica: Replica, peer: Replica, numbers: readonly number[]): readonly ResourceFinding[] {
  const { node, connections, volumes } = replica;
  // Two without data have nothing to tell each other, and a tie-breaker often says nothing at all: then those with data are heard.
  if (!replica.hasDrbd || (replica.isDiskless && (peer.isDiskless || isSilent(replica)))) return [];
  const connection = connections[peer.node];
  if (connection === undefined) return [{ message: `${node} does not say whether it reaches ${peer.node}` }];
  if (connection !== 'Connected')
    return [{ message: `${node} says of ${peer.node}: ${connection}`, isStandAlone: connection === 'StandAlone' }];
  return numbers.flatMap((number) => {
    const state = volumes.find((volume) => volume.number === number)?.replication[peer.node];
    if (state === 'Established') return [];
    const message =
      state === undefined
        ? `${node} does not say whether it is in step with ${peer.node}`
        : `${node} says of ${peer.node}: ${state}`;
    return [{ message }];
  });
}

const isSilent = ({ connections, volumes }: Replica): boolean =>
  Object.keys(connections).length === 0 &&
  volumes.every(({ diskState, replication }) => diskState === undefined && Object.keys(replication).length === 0);
