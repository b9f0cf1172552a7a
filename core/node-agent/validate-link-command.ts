import type { DrbdResourceState } from './drbd-state.ts';
import type { LinkCommand } from './protocol.ts';

/**
 * Lists why a `link` command must not run, based on the state of its own node. Evaluated during planning and again on
 * the node.
 */
export function validateLinkCommand(
  { role, peers }: DrbdResourceState,
  { how, peers: named }: LinkCommand,
): readonly string[] {
  const unknownPeers = named.filter((name) => peers.every((peer) => peer.name !== name));
  if (unknownPeers.length > 0) return [`the resource has no peer ${unknownPeers.join(', ')}`];
  if (how === 'connect') return [];
  if (role !== 'Secondary') return [`the resource is ${role}: stop the pod that uses it`];
  if (how === 'restart')
    return peers
      .filter(({ name, isSource }) => named.includes(name) && !isSource)
      .map(({ name }) => `the replica is not syncing from ${name}`);
  return peers
    .filter(({ connection }) => connection === 'Connected')
    .flatMap((peer) => {
      if (!peer.isClient) return [`the resource is connected to the replica on ${peer.name}`];
      return peer.role === 'Secondary' ? [] : [`${peer.name} is using this replica: stop the pod on ${peer.name}`];
    });
}
