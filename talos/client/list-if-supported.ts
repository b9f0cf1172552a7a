import { Fault } from '../../core/fault.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import type { CosiCalls } from './calls/cosi-calls.ts';
import type { CosiResource, ResourceKind } from './resources/cosi-resource.ts';

export type Listed =
  | { readonly kind: 'listed'; readonly resources: readonly CosiResource[] }
  /** This Talos version does not have the resource type. */
  | { readonly kind: 'not-supported' };

/** Lists resources of a type that some Talos versions lack. */
export async function listIfSupported(
  client: Pick<CosiCalls, 'cosiList'>,
  kind: ResourceKind,
  options: CallOptions = {},
): Promise<Listed> {
  try {
    return { kind: 'listed', resources: await client.cosiList(kind, options) };
  } catch (fault) {
    if (fault instanceof Fault && fault.code === 'talos/not-supported') return { kind: 'not-supported' };
    throw fault;
  }
}
