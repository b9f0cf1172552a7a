import type { Resource } from '../../gen/cosi/resource/resource_pb.ts';
import { EventType, type WatchResponse } from '../../gen/cosi/resource/state_pb.ts';
import { talosFailed, talosInvalidResponse } from '../../wire/talos-faults.ts';
import { type CosiContext, type CosiResource, decodeResource } from './cosi-resource.ts';
import { enumName } from './enum-name.ts';

/** An event from a resource watch. */
export type CosiEvent =
  | { readonly type: 'created' | 'updated'; readonly resource: CosiResource }
  /** Carries only the ID, because the spec is often gone already. */
  | { readonly type: 'destroyed'; readonly id: string }
  /** All resources that existed when the watch started have been sent. */
  | { readonly type: 'bootstrapped' };

/**
 * Decodes the events of one watch message; the first message has none. Throws `talos/failed` if the machine dropped
 * events, in which case the watch must be restarted, and `talos/garbled` for an unknown event type.
 */
export function decodeWatch({ event }: WatchResponse, context: CosiContext): CosiEvent[] {
  const { at, call } = context;
  const about = { at, call };
  return event.flatMap(({ eventType, resource, error }): CosiEvent[] => {
    switch (enumName(EventType, eventType, about)) {
      case 'CREATED':
        return [{ type: 'created', resource: decode(resource, context) }];
      case 'UPDATED':
        return [{ type: 'updated', resource: decode(resource, context) }];
      case 'DESTROYED':
        return [{ type: 'destroyed', id: resource?.metadata?.id ?? '' }];
      case 'BOOTSTRAPPED':
        return [{ type: 'bootstrapped' }];
      case 'ERRORED':
        throw talosFailed({ ...about, reason: error ?? 'no reason given' });
      case 'NOOP':
        return [];
    }
  });
}

function decode(resource: Resource | undefined, context: CosiContext): CosiResource {
  if (resource === undefined)
    throw talosInvalidResponse({ at: context.at, call: context.call, reason: 'a watch event has no resource' });
  return decodeResource(resource, context);
}
