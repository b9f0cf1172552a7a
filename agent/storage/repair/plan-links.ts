import type { DrbdEnd } from '../../../core/node-agent/drbd-ends.ts';
import { judgeLink } from '../../../core/node-agent/judge-link.ts';
import type { Link } from '../../../core/node-agent/protocol.ts';

/** The ends of one volume by the name of their node. One that was not heard is missing. */
export type Ends = ReadonlyMap<string, DrbdEnd>;

export interface LinkPlan {
  /** In their order; none may be given while there are `reasons`. */
  readonly orders: readonly { readonly node: string; readonly link: Link }[];
  readonly reasons: readonly string[];
}

/** Each end that has given up on a peer tries again. DRBD itself refuses when both have written. Pure. */
export const planConnect = (ends: Ends): LinkPlan => ({
  reasons: [],
  orders: [...ends].flatMap(([node, { resource, peers: all }]) => {
    const peers = all.filter(({ connection }) => connection === 'StandAlone').map(({ name }) => name);
    return peers.length === 0 ? [] : [{ node, link: { resource, peers, how: 'connect' as const } }];
  }),
});

/** One copy gives way to all others, which have to be heard, current, and of one mind. Pure. */
export function planDiscard(ends: Ends, victim: string): LinkPlan {
  const end = ends.get(victim);
  if (end === undefined || end.isClient) return { orders: [], reasons: [`${victim} tells of no copy of it`] };
  const peers = end.peers
    .filter(({ name, isClient }) => !(ends.get(name)?.isClient ?? isClient))
    .map(({ name }) => name);
  const link: Link = { resource: end.resource, peers, how: 'discard' };
  const reasons = [
    ...(peers.length === 0 ? ['it has no other copy'] : []),
    ...judgeLink(end, link).map((reason) => `on ${victim} ${reason}`),
    ...peers
      .filter((name) => ends.get(name)?.isUpToDate !== true)
      .map((name) => `${name} does not say that its copy is good`),
    ...cutLinks(ends, peers),
  ];
  return { reasons, orders: [{ node: victim, link }, ...planConnect(ends).orders] };
}

/** A copy that is being filled lets its source go and takes it again; only while no other link is down, or the source might lose its majority. Pure. */
export function planRestart(ends: Ends, node: string): LinkPlan {
  const end = ends.get(node);
  const peers = end?.peers.filter(({ isSource }) => isSource).map(({ name }) => name) ?? [];
  if (end === undefined || peers.length === 0) return { orders: [], reasons: [] };
  const link: Link = { resource: end.resource, peers, how: 'restart' };
  const all = [node, ...end.peers.map(({ name }) => name)];
  return {
    orders: [{ node, link }],
    reasons: [...judgeLink(end, link).map((reason) => `on ${node} ${reason}`), ...cutLinks(ends, all)],
  };
}

/** A sentence for each link among these nodes that is not connected. */
export const cutLinks = (ends: Ends, among: readonly string[]): readonly string[] =>
  among.flatMap(
    (node) =>
      ends
        .get(node)
        ?.peers.filter(({ name, connection }) => among.includes(name) && connection !== 'Connected')
        .map(({ name, connection }) => `${node} says of ${name}: ${connection}`) ?? [
        `DRBD on ${node} says nothing of it`,
      ],
  );

/** What an operator has to know of each copy to choose between them. */
export const describeSides = (ends: Ends): readonly string[] =>
  [...ends]
    .filter(([, { isClient }]) => !isClient)
    .map(
      ([node, { role, peers }]) =>
        `${node} is ${role} and has changed ${Math.max(0, ...peers.map(({ outOfSyncKiB }) => outOfSyncKiB))} KiB`,
    );
