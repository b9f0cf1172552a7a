import { durationFromMs } from '@bufbuild/protobuf/wkt';
import { type Millis, millis, minutes } from '../../../core/values/millis.ts';
import { ClusterService } from '../../gen/cluster/cluster_pb.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { openServerStream } from '../../wire/grpc-stream.ts';
import { decodeEvent, type TalosEvent } from '../talos-event.ts';

export interface EventsRequest {
  /** Number of past events to replay first. `all` replays those since boot, of which Talos retains 1000. */
  readonly past?: number | 'all';
  /** Start after the event with this ID, which must be from the same boot. */
  readonly after?: string;
  /** Only events caused by the call that returned this actor ID. */
  readonly actorId?: string;
}

export interface HealthRequest {
  readonly controlPlanes: readonly string[];
  readonly workers: readonly string[];
  /** How long the machine keeps retrying the checks. */
  readonly waitTimeout: Millis;
  readonly onMessage?: (message: string) => void;
}

export interface EventCalls {
  /** Streams events until the connection ends, for example on a reboot. Unknown event types are skipped. */
  events(request?: EventsRequest, options?: CallOptions): AsyncGenerator<TalosEvent, void, undefined>;
  /** Runs the cluster health check on a control plane. Throws if a check still fails at the timeout. */
  checkHealth(request: HealthRequest, options?: CallOptions): Promise<void>;
}

export function eventCalls(channel: GrpcChannel): EventCalls {
  const { at } = channel;
  return {
    async *events({ past = 0, after = '', actorId = '' } = {}, options) {
      const request = { tailEvents: past === 'all' ? -1 : past, tailId: after, withActorId: actorId };
      const messages = openServerStream(channel, MachineService.method.events, request, {
        ...options,
        isEndless: true,
      });
      for await (const message of messages) {
        const event = decodeEvent(message, { at, call: 'Events' });
        if (event !== undefined) yield event;
      }
    },
    async checkHealth({ controlPlanes, workers, waitTimeout, onMessage }, options) {
      const request = {
        waitTimeout: durationFromMs(waitTimeout),
        clusterInfo: { controlPlaneNodes: [...controlPlanes], workerNodes: [...workers] },
      };
      const messages = openServerStream(channel, ClusterService.method.healthCheck, request, {
        // The machine sends a message only when a check changes state, so it may be silent for the whole timeout.
        deadline: millis(waitTimeout + minutes(1)),
        ...options,
      });
      for await (const { message } of messages) onMessage?.(message);
    },
  };
}
