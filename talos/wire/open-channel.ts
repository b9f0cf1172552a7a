import { isIPv4, isIPv6 } from 'node:net';
import { checkServerIdentity, type SecureContext } from 'node:tls';
import { type ChannelCredentials, type ChannelOptions, Client, credentials } from '@grpc/grpc-js';
import { opensslPem } from '../keys/certificates/private-key.ts';
import type { TalosKeys } from '../keys/talos-keys.ts';
import { anonymousTlsContext } from './anonymous-tls-context.ts';
import type { GrpcEndpoint } from './grpc-channel.ts';
import { KeepAliveCredentials } from './keep-alive-credentials.ts';
import { PinnedCredentials } from './pinned-credentials.ts';
import { createTlsContext } from './tls-context.ts';

/** The address of a machine's Talos API and the credentials for it. */
export interface TalosTarget {
  /** An IP address or DNS name, which the server certificate must match. */
  readonly address: string;
  /** Defaults to 50000. */
  readonly port?: number;
  /** Omit for maintenance mode, where the server certificate cannot be verified against a CA. */
  readonly keys?: TalosKeys;
  /**
   * Control planes that proxy every call, even if the machine could be dialled directly. Each must present a
   * certificate for its own address. Requires `keys`.
   */
  readonly via?: readonly HostPort[];
  /** In maintenance mode, the only certificate (PEM) to accept, from `pinTalos`. */
  readonly pinned?: string;
}

/** The port of apid, and of the maintenance service before there is a config. */
const apidPort = 50_000;

export interface HostPort {
  readonly address: string;
  readonly port?: number;
}

export const portOf = ({ port = apidPort }: HostPort): number => port;
export const hostAndPort = (place: HostPort): string =>
  isIPv6(place.address) ? `[${place.address}]:${portOf(place)}` : `${place.address}:${portOf(place)}`;

const options: ChannelOptions = {
  // The limit that Talos uses, in both directions.
  'grpc.max_receive_message_length': 32 * 1024 * 1024,
  'grpc.max_send_message_length': 32 * 1024 * 1024,
  // Machines on the provisioning network are never behind the operator's HTTP proxy.
  'grpc.enable_http_proxy': 0,
  // Two channels to one address may use different credentials, and a closed one must not survive in a shared pool.
  'grpc.use_local_subchannel_pool': 1,
  // A rebooting machine is back within a minute, so retry often.
  'grpc.initial_reconnect_backoff_ms': 500,
  'grpc.max_reconnect_backoff_ms': 5_000,
  // channelz traces every call, and nothing reads the traces.
  'grpc.enable_channelz': 0,
};

/** Message size limit for an unauthenticated peer, whose real responses are small. */
const maxUnauthenticatedMessageBytes = 1024 * 1024;

/**
 * The TLS server name (SNI). grpc-js would send the IP address, which RFC 6066 section 3 forbids. Talos has only one
 * certificate and ignores the name.
 */
const serverName = 'talos';

/** Creates a client for the endpoint at `place`, with the credentials of `target`. */
export function openEndpoint(place: HostPort, target: Pick<TalosTarget, 'keys' | 'pinned'>): GrpcEndpoint {
  const at = hostAndPort(place);
  const scheme = isIPv4(place.address) ? 'ipv4' : isIPv6(place.address) ? 'ipv6' : 'dns';
  const connection = new KeepAliveCredentials(tlsCredentials(place, target));
  const client = new Client(`${scheme}:${at}`, connection, {
    ...options,
    ...(target.keys === undefined ? { 'grpc.max_receive_message_length': maxUnauthenticatedMessageBytes } : {}),
    'grpc.ssl_target_name_override': serverName,
  });
  return { client, at, connection };
}

const minVersion = 'TLSv1.2';

/** Caches TLS contexts: creating one costs half a handshake, and all machines use the same credentials. */
const contexts = new WeakMap<object, SecureContext>();

function tlsCredentials(
  { address }: HostPort,
  { keys, pinned }: Pick<TalosTarget, 'keys' | 'pinned'>,
): ChannelCredentials {
  if (keys !== undefined) {
    const { ca, cert, key } = keys;
    const context = contexts.get(keys) ?? createTlsContext({ ca, cert, key: opensslPem(key), minVersion });
    contexts.set(keys, context);
    return credentials.createFromSecureContext(context, {
      checkServerIdentity: (_, shown) => checkServerIdentity(address, shown),
    });
  }
  const unverified = credentials.createFromSecureContext(anonymousTlsContext(minVersion), {
    rejectUnauthorized: false,
  });
  // The signing CA exists only in the machine's memory and is not sent, so the certificate can only be pinned.
  return pinned === undefined ? unverified : new PinnedCredentials(unverified, pinned);
}
