import { status } from '@grpc/grpc-js';
import type { TalosNode } from '../node/talos-node.ts';
import { Refusal } from './talos-call.ts';

/** Throws UNIMPLEMENTED, naming the operation, unless the node is a control plane. */
export function requireControlPlane(node: TalosNode, what: string): void {
  if (node.config?.type !== 'controlplane') {
    throw new Refusal(status.UNIMPLEMENTED, `${what} is only available on control plane nodes`);
  }
}
