import { Fault } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import { State } from '../../gen/cosi/resource/state_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { callServerStream, openServerStream } from '../../wire/grpc-stream.ts';
import { type CosiEvent, decodeWatch } from '../resources/cosi-event.ts';
import { type CosiResource, decodeResource, type ResourceKind } from '../resources/cosi-resource.ts';
import { type FollowEvent, followResources } from '../resources/follow-resources.ts';
import type { SpecCache } from '../resources/spec-cache.ts';
import { throttleParsing } from '../resources/throttle-parsing.ts';

/** Reads the machine's COSI resources. The role os:reader can read all that are not sensitive. */
export interface CosiCalls {
  /** Returns `undefined` if the resource does not exist. */
  cosiGet(resource: ResourceKind & { id: string }, options?: CallOptions): Promise<CosiResource | undefined>;
  /** Throws `talos/not-supported` if this Talos version lacks the type. `listIfSupported` returns that as a value. */
  cosiList(kind: ResourceKind, options?: CallOptions): Promise<readonly CosiResource[]>;
  /**
   * Yields the existing resources, then `bootstrapped`, then every change until the machine or the caller ends the
   * watch. With an `id`, watches only that resource, yields `destroyed` if it does not exist, and omits `bootstrapped`.
   * Fails on a reboot; use `cosiFollow` to reconnect.
   */
  cosiWatch(watched: ResourceKind & { id?: string }, options?: CallOptions): AsyncGenerator<CosiEvent, void, undefined>;
  /**
   * Watches one resource type across reboots until the caller aborts. After a reconnect, resources that disappeared are
   * reported as `destroyed` and unchanged ones are not repeated. Any fault that is not of kind `environment` ends it.
   */
  cosiFollow(
    kind: ResourceKind,
    ports: { clock: Pick<Clock, 'sleep'>; signal: AbortSignal },
  ): AsyncGenerator<FollowEvent, void, undefined>;
}

export function cosiCalls(channel: GrpcChannel, specs: SpecCache): CosiCalls {
  const { at } = channel;
  const state = State.method;
  const calls: CosiCalls = {
    async cosiGet({ namespace, type, id }, options) {
      try {
        const { resource } = await callUnary(channel, state.get, { namespace, type, id }, options);
        return resource === undefined ? undefined : decodeResource(resource, { at, call: 'Get', specs });
      } catch (fault) {
        if (fault instanceof Fault && fault.code === 'talos/not-found') return undefined;
        throw fault;
      }
    },
    async cosiList({ namespace, type }, options) {
      const messages = await callServerStream(channel, state.list, { namespace, type }, options);
      const resources: CosiResource[] = [];
      for (const { resource } of messages) {
        if (resource === undefined) continue;
        const text = resource.spec?.yamlSpec ?? '';
        if (!specs.has(text)) await throttleParsing(text.length);
        resources.push(decodeResource(resource, { at, call: 'List', specs }));
      }
      return resources;
    },
    async *cosiWatch({ namespace, type, id }, options) {
      const what = id === undefined ? { options: { bootstrapContents: true } } : { id };
      const messages = openServerStream(
        channel,
        state.watch,
        // From API version 1, the machine signals the end of the initial contents.
        { namespace, type, apiVersion: 1, ...what },
        { ...options, isEndless: true },
      );
      for await (const message of messages) yield* decodeWatch(message, { at, call: 'Watch', specs });
    },
    cosiFollow: (kind, ports) => followResources((options) => calls.cosiWatch(kind, options), ports),
  };
  return calls;
}
