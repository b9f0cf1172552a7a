import type { Replica, StorageNode } from '../../../cluster/index.ts';

/** Flags that a diskless replica always has. Any other flag means that an operation is in progress. */
const disklessFlags = new Set(['DISKLESS', 'DRBD_DISKLESS', 'TIE_BREAKER']);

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
    ...replicas.flatMap(({ node }) => linstorNodeProblems(node, nodes)),
    ...replicas.flatMap(({ node, flags }) =>
      flags.filter((flag) => !disklessFlags.has(flag)).map((flag) => `the replica on ${node} has the flag ${flag}`),
    ),
    ...replicas.flatMap((replica) => diskStateProblems(replica, numbers)),
  ];
  return [
    ...messages.map((message) => ({ message })),
    ...replicas.flatMap((replica) =>
      replicas.filter((peer) => peer !== replica).flatMap((peer) => connectionFindings(replica, peer, numbers)),
    ),
  ];
}

/** The messages of `resourceFindings`; empty when the resource is healthy. */
export function drbdResourceProblems(
  replicas: readonly Replica[],
  nodes: readonly StorageNode[],
): readonly [string, ...string[]] | readonly [] {
  const [first, ...more] = resourceFindings(replicas, nodes).map(({ message }) => message);
  return first === undefined ? [] : [first, ...more];
}

/** Lists why a LINSTOR node is not healthy. */
export function linstorNodeProblems(name: string, nodes: readonly StorageNode[]): readonly string[] {
  const node = nodes.find((one) => one.name === name);
  if (node === undefined) return [`node ${name} is not registered in LINSTOR`];
  if (node.connection !== 'ONLINE') return [`LINSTOR reports node ${name} as ${node.connection}`];
  return node.flags.map((flag) => `node ${name} has the flag ${flag}`);
}

function diskStateProblems(
  { node, hasDrbd, isDiskless, volumes }: Replica,
  numbers: readonly number[],
): readonly string[] {
  if (!hasDrbd || isDiskless) return [];
  if (numbers.length === 0) return [`${node} has not reported its volumes`];
  return numbers.flatMap((number) => {
    const state = volumes.find((volume) => volume.number === number)?.diskState;
    if (state === 'UpToDate') return [];
    return [state === undefined ? `${node} has not reported its disk state` : `the replica on ${node} is ${state}`];
  });
}

/**
 * Checks the connection to a peer as one end sees it. The disk state is not enough: a replica that was disconnected
 * long ago still reports UpToDate.
 */
function connectionFindings(replica: Replica, peer: Replica, numbers: readonly number[]): readonly ResourceFinding[] {
  const { node, connections, volumes } = replica;
  // Two diskless replicas exchange no data, and a tie-breaker often reports nothing. In both cases the diskful
  // replicas' reports decide.
  if (!replica.hasDrbd || (replica.isDiskless && (peer.isDiskless || reportsNothing(replica)))) return [];
  const connection = connections[peer.node];
  if (connection === undefined) return [{ message: `${node} has not reported its connection to ${peer.node}` }];
  if (connection !== 'Connected')
    return [
      {
        message: `the connection from ${node} to ${peer.node} is ${connection}`,
        isStandAlone: connection === 'StandAlone',
      },
    ];
  return numbers.flatMap((number) => {
    const state = volumes.find((volume) => volume.number === number)?.replication[peer.node];
    if (state === 'Established') return [];
    const message =
      state === undefined
        ? `${node} has not reported its replication state with ${peer.node}`
        : `replication from ${node} to ${peer.node} is ${state}`;
    return [{ message }];
  });
}

const reportsNothing = ({ connections, volumes }: Replica): boolean =>
  Object.keys(connections).length === 0 &&
  volumes.every(({ diskState, replication }) => diskState === undefined && Object.keys(replication).length === 0);
