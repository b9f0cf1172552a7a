import type { DrbdResourceState } from '../../../core/node-agent/drbd-state.ts';
import type { LinkCommand } from '../../../core/node-agent/protocol.ts';
import { validateLinkCommand } from '../../../core/node-agent/validate-link-command.ts';

/** The DRBD state of one resource, by node name. A node that did not report it is absent. */
export type DrbdStateByNode = ReadonlyMap<string, DrbdResourceState>;

export interface ConnectionPlan {
  /** The commands, in order. None may run unless `reasons` is empty. */
  readonly orders: readonly { readonly node: string; readonly link: LinkCommand }[];
  readonly reasons: readonly string[];
}

/** Plans a reconnect from each StandAlone end. DRBD itself refuses the connection if both sides have written. */
export const planConnect = (ends: DrbdStateByNode): ConnectionPlan => ({
  reasons: [],
  orders: [...ends].flatMap(([node, { resource, peers: all }]) => {
    const peers = all.filter(({ connection }) => connection === 'StandAlone').map(({ name }) => name);
    return peers.length === 0 ? [] : [{ node, link: { resource, peers, how: 'connect' as const } }];
  }),
});

/**
 * Plans to discard one replica's changes. All other replicas must be reachable, UpToDate and connected to each other.
 */
export function planDiscard(ends: DrbdStateByNode, victim: string): ConnectionPlan {
  const end = ends.get(victim);
  if (end === undefined || end.isClient) return { orders: [], reasons: [`${victim} reports no diskful replica`] };
  const peers = end.peers
    .filter(({ name, isClient }) => !(ends.get(name)?.isClient ?? isClient))
    .map(({ name }) => name);
  const link: LinkCommand = { resource: end.resource, peers, how: 'discard' };
  const reasons = [
    ...(peers.length === 0 ? ['there is no other replica'] : []),
    ...validateLinkCommand(end, link).map((reason) => `on ${victim} ${reason}`),
    ...peers
      .filter((name) => ends.get(name)?.isUpToDate !== true)
      .map((name) => `${name} does not report its replica as UpToDate`),
    ...describeLostConnections(ends, peers),
  ];
  return { reasons, orders: [{ node: victim, link }, ...planConnect(ends).orders] };
}

/**
 * Plans to disconnect a syncing replica from its source and reconnect it. All other connections must be up, or the
 * source could lose quorum.
 */
export function planRestart(ends: DrbdStateByNode, node: string): ConnectionPlan {
  const end = ends.get(node);
  const peers = end?.peers.filter(({ isSource }) => isSource).map(({ name }) => name) ?? [];
  if (end === undefined || peers.length === 0) return { orders: [], reasons: [] };
  const link: LinkCommand = { resource: end.resource, peers, how: 'restart' };
  const all = [node, ...end.peers.map(({ name }) => name)];
  return {
    orders: [{ node, link }],
    reasons: [
      ...validateLinkCommand(end, link).map((reason) => `on ${node} ${reason}`),
      ...describeLostConnections(ends, all),
    ],
  };
}

/** Describes each connection among these nodes that is not Connected. */
export const describeLostConnections = (ends: DrbdStateByNode, among: readonly string[]): readonly string[] =>
  among.flatMap(
    (node) =>
      ends
        .get(node)
        ?.peers.filter(({ name, connection }) => among.includes(name) && connection !== 'Connected')
        .map(({ name, connection }) => `the connection from ${node} to ${name} is ${connection}`) ?? [
        `DRBD on ${node} does not report this resource`,
      ],
  );

/** Describes each diskful replica, so that an operator can choose which one to discard. */
export const describeSides = (ends: DrbdStateByNode): readonly string[] =>
  [...ends]
    .filter(([, { isClient }]) => !isClient)
    .map(
      ([node, { role, peers }]) =>
        `${node} is ${role} with ${Math.max(0, ...peers.map(({ outOfSyncKiB }) => outOfSyncKiB))} KiB out of sync`,
    );
