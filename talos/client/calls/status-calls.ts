import type { Timestamp } from '@bufbuild/protobuf/wkt';
import { type Millis, millis } from '../../../core/values/millis.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import { TimeService } from '../../gen/time/time_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { callServerStream } from '../../wire/grpc-stream.ts';
import { talosInvalidResponse } from '../../wire/talos-faults.ts';
import { extractKubeconfig } from '../kubeconfig-archive.ts';

export interface TalosService {
  readonly id: string;
  /** Starting, Waiting, Preparing, Running, Stopping, Finished, Failed, Skipped … */
  readonly state: string;
  /** `undefined` if the service has no health check, or it has not run yet. */
  readonly isHealthy?: boolean;
  /** Message of the last health check or, failing that, the last event. */
  readonly lastMessage: string;
  /** Messages of the last 64 events since boot. */
  readonly messages: readonly string[];
}

export interface TalosVersion {
  /** With the leading v. */
  readonly tag: string;
  readonly arch: string;
  readonly platform: string;
}

export interface TalosTime {
  /** The NTP server that the machine queried. */
  readonly server: string;
  /** How far the machine's clock is ahead of the server's. */
  readonly ahead: Millis;
  /** The machine's clock, in milliseconds since the Unix epoch. */
  readonly local: number;
}

export interface StatusCalls {
  services(options?: CallOptions): Promise<readonly TalosService[]>;
  /** Stops a service and starts it again. Talos allows this only for some, such as the kubelet. */
  restartService(id: string, options?: CallOptions): Promise<void>;
  version(options?: CallOptions): Promise<TalosVersion>;
  /** Issues a new admin kubeconfig on the machine. */
  kubeconfig(options?: CallOptions): Promise<string>;
  /** Compares the machine's clock with its configured NTP server, or with the given one. */
  time(server?: string, options?: CallOptions): Promise<TalosTime>;
}

export function statusCalls(channel: GrpcChannel): StatusCalls {
  const { at } = channel;
  const machine = MachineService.method;
  return {
    async services(options) {
      const { messages } = await callUnary(channel, machine.serviceList, {}, options);
      return messages.flatMap(({ services }) =>
        services.map(({ id, state, health, events }) => ({
          id,
          state,
          ...(health === undefined || health.unknown ? {} : { isHealthy: health.healthy }),
          lastMessage: health?.lastMessage || (events?.events.at(-1)?.msg ?? ''),
          messages: events?.events.map(({ msg }) => msg) ?? [],
        })),
      );
    },
    async restartService(id, options) {
      await callUnary(channel, machine.serviceRestart, { id }, options);
    },
    async version(options) {
      const { messages } = await callUnary(channel, machine.version, {}, options);
      const [message] = messages;
      if (message?.version === undefined)
        throw talosInvalidResponse({ at, call: 'Version', reason: 'the response has no version' });
      const { version, platform } = message;
      return { tag: version.tag, arch: version.arch, platform: platform?.name ?? '' };
    },
    async kubeconfig(options) {
      const pieces = await callServerStream(channel, machine.kubeconfig, {}, options);
      const kubeconfig = extractKubeconfig(Buffer.concat(pieces.map(({ bytes }) => bytes)));
      if (kubeconfig !== undefined) return kubeconfig;
      throw talosInvalidResponse({ at, call: 'Kubeconfig', reason: 'the archive contains no file' });
    },
    async time(server, options) {
      const { messages } = await (server === undefined
        ? callUnary(channel, TimeService.method.time, {}, options)
        : callUnary(channel, TimeService.method.timeCheck, { server }, options));
      const [response] = messages;
      if (response?.localtime === undefined || response.remotetime === undefined) {
        throw talosInvalidResponse({ at, call: 'Time', reason: 'the response has no time' });
      }
      const ahead = nanoseconds(response.localtime) - nanoseconds(response.remotetime);
      return {
        server: response.server,
        ahead: millis(Number(ahead) / 1e6),
        local: Number(nanoseconds(response.localtime)) / 1e6,
      };
    },
  };
}

const nanoseconds = ({ seconds, nanos }: Timestamp): bigint => seconds * 1_000_000_000n + BigInt(nanos);
