import type { DrbdEnd } from './drbd-ends.ts';
import type { Link } from './protocol.ts';

/** What forbids an order for a link, as far as its own node can see. Asked for the plan, and on the node again. Pure. */
export function judgeLink({ role, peers }: DrbdEnd, { how, peers: named }: Link): readonly string[] {
  const strangers = named.filter((name) => peers.every((peer) => peer.name !== name));
  if (strangers.length > 0) return [`it has no peer ${strangers.join(', ')}`];
  if (how === 'connect') return [];
  if (role !== 'Secondary') return [`it is ${role} there: stop the pod that uses it`];
  if (how === 'restart')
    return peers
      .filter(({ name, isSource }) => named.includes(name) && !isSource)
      .map(({ name }) => `it is not being filled from ${name}`);
  return peers
    .filter(({ connection }) => connection === 'Connected')
    .flatMap((peer) => {
      if (!peer.isClient) return [`it is connected to the copy on ${peer.name}`];
      return peer.role === 'Secondary' ? [] : [`${peer.name} uses this copy: stop the pod there`];
    });
}
