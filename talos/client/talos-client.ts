import type { GrpcChannel } from '../wire/grpc-channel.ts';
import type { TalosTarget } from '../wire/open-channel.ts';
import { openOwnChannel } from '../wire/own-channel.ts';
import { type ConfigCalls, configCalls } from './calls/config-calls.ts';
import { type CosiCalls, cosiCalls } from './calls/cosi-calls.ts';
import { type EtcdCalls, etcdCalls } from './calls/etcd-calls.ts';
import { type EventCalls, eventCalls } from './calls/event-calls.ts';
import { type FileCalls, fileCalls } from './calls/file-calls.ts';
import { type ImageCalls, imageCalls } from './calls/image-calls.ts';
import { type LifecycleCalls, lifecycleCalls } from './calls/lifecycle-calls.ts';
import { type PowerCalls, powerCalls } from './calls/power-calls.ts';
import { type StatusCalls, statusCalls } from './calls/status-calls.ts';
import { type StorageCalls, storageCalls } from './calls/storage-calls.ts';
import { SpecCache } from './resources/spec-cache.ts';

export type { ApplyMode, ApplyResult } from './calls/config-calls.ts';
export type { EtcdAlarm, EtcdMember, EtcdStatus } from './calls/etcd-calls.ts';
export type { TalosService, TalosVersion } from './calls/status-calls.ts';

/**
 * The Talos API of one machine. Every method fails with a fault from talos-faults.ts, by its deadline at the latest.
 * Only `environment` faults are worth retrying.
 */
export interface TalosClient
  extends ConfigCalls,
    CosiCalls,
    EtcdCalls,
    EventCalls,
    FileCalls,
    ImageCalls,
    LifecycleCalls,
    PowerCalls,
    StatusCalls,
    StorageCalls {
  /** Host and port of the machine, for faults. */
  readonly at: string;
  close(): void;
}

/** Creates a Talos API client. It connects on the first call. */
export function connectTalos(target: TalosTarget): TalosClient {
  return clientOver(openOwnChannel(target), { isMaintenance: target.keys === undefined, specs: new SpecCache() });
}

/** Creates a client that owns `channel`. */
export function clientOver(
  channel: GrpcChannel,
  { isMaintenance, specs }: { readonly isMaintenance: boolean; readonly specs: SpecCache },
): TalosClient {
  return {
    ...configCalls(channel, { isMaintenance }),
    ...cosiCalls(channel, specs),
    ...etcdCalls(channel),
    ...eventCalls(channel),
    ...fileCalls(channel),
    ...imageCalls(channel),
    ...lifecycleCalls(channel),
    ...powerCalls(channel),
    ...statusCalls(channel),
    ...storageCalls(channel),
    at: channel.at,
    close: () => channel.close(),
  };
}
