import { Fault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import { seconds } from '../../core/values/millis.ts';
import { resourceKinds } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import { connectTalos, type TalosClient } from '../client/talos-client.ts';
import type { TalosPool } from '../client/talos-pool.ts';
import { hostAndPort, type TalosTarget } from '../wire/open-channel.ts';
import { describeCertificate, probeCertificate } from '../wire/probe-certificate.ts';
import { probeTalos } from '../wire/probe-talos-mode.ts';
import { ResponseBudget } from '../wire/response-budget.ts';
import { talosConfiguredByOthers, talosUnreachable } from '../wire/talos-faults.ts';
import { readMachine } from './read-machine.ts';

/** A connection for repeatedly reading a machine whose mode is known. */
export interface TalosReader {
  /**
   * Reads the machine. Facts that are constant within a boot are reused from `before` if it is from the same boot.
   * After any fault, discard this connection: a machine whose mode or certificate changed needs a new one.
   */
  read(before: TalosObservation | undefined, options: { signal?: AbortSignal }): Promise<TalosObservation>;
  close(): void;
}

export interface ReaderOptions {
  readonly signal?: AbortSignal;
  /** Shares the connection to a configured machine with other clients. */
  readonly pool?: TalosPool | undefined;
  /** Tries the credentials before probing the mode, which saves a handshake if they are accepted. */
  readonly isLikelyConfigured?: boolean;
}

/**
 * Detects the machine's mode and connects accordingly, so the same call works before and after the install. Facts that
 * a Talos version lacks are omitted.
 *
 * This call and each read can throw `talos/unreachable` and similar faults while the machine boots,
 * `talos/configured-by-others` if a certificate is required and there are no credentials, and
 * `talos/foreign-certificate` if the machine belongs to another cluster.
 */
export async function openTalosReader(
  target: TalosTarget,
  { pool, isLikelyConfigured = false, ...options }: ReaderOptions,
): Promise<TalosReader> {
  const { keys, ...where } = target;
  const connect = pool?.connect ?? connectTalos;
  const member =
    keys !== undefined && pool?.mayProxy(where) === true
      ? await ifAcceptedOnAnyPath(target, pool, options)
      : isLikelyConfigured && keys !== undefined
        ? await ifAccepted(connect(target), options)
        : undefined;
  const probed = member === undefined ? await probeTalos(where, options) : ({ mode: 'configured' } as const);
  const { mode } = probed;
  if (mode === 'configured' && keys === undefined) throw talosConfiguredByOthers({ at: hostAndPort(where) });
  // A machine in maintenance mode cannot be authenticated, but pinning ties all reads to the certificate it presented.
  const presented = probed.mode === 'maintenance' ? describeCertificate(probed.certificate) : undefined;
  const client =
    member ??
    connect({
      ...where,
      ...(presented === undefined ? {} : { pinned: presented.pem }),
      ...(mode === 'configured' && keys !== undefined ? { keys } : {}),
    });
  const identity = presented === undefined ? {} : { fingerprint: presented.fingerprint };
  let isFresh = true;
  /** Probes the certificate again: a connection outlives it, and another machine may have taken over the address. */
  const assertSameCertificate = async (readOptions: { signal?: AbortSignal }) => {
    const isKnown = isFresh || presented === undefined;
    isFresh = false;
    if (isKnown || (await probeCertificate(where, readOptions)).fingerprint === presented.fingerprint) return;
    throw talosUnreachable({ at: hostAndPort(where), call: 'a resource read', reason: 'its certificate changed' });
  };
  return {
    async read(before, readOptions) {
      await assertSameCertificate(readOptions);
      try {
        const bounded = mode === 'maintenance' ? { ...readOptions, budget: new ResponseBudget() } : readOptions;
        const [machine, meta] = await Promise.all([
          readMachine(client, before, bounded),
          mode === 'maintenance' ? readMeta(client, bounded) : {},
        ]);
        return { address: target.address, mode, ...identity, ...machine, ...meta };
      } catch (fault) {
        // The machine received its config, or a new certificate, between the probe and the read. The next observation will detect that.
        const hasChanged = isFault(fault, 'talos/certificate-required') || isFault(fault, 'talos/foreign-certificate');
        if (mode === 'maintenance' && hasChanged) {
          throw talosUnreachable({
            at: hostAndPort(where),
            call: 'a resource read',
            reason: 'it left maintenance mode or changed its certificate',
          });
        }
        throw fault;
      }
    },
    close: () => client.close(),
  };
}

/** Returns the client if the machine accepts its credentials. Any failure is left to the mode probe to explain. */
async function ifAccepted(client: TalosClient, options: { signal?: AbortSignal }): Promise<TalosClient | undefined> {
  try {
    await client.version({ ...options, deadline: seconds(2) });
    return client;
  } catch (thrown) {
    client.close();
    if (!(thrown instanceof Fault)) throw thrown;
    return undefined;
  }
}

/** Like `ifAccepted`, but throws if the machine cannot be dialled, because the mode probe cannot be proxied. */
async function ifAcceptedOnAnyPath(
  target: TalosTarget,
  pool: TalosPool,
  options: { signal?: AbortSignal },
): Promise<TalosClient | undefined> {
  const client = pool.connect(target);
  try {
    await client.version(options);
    return client;
  } catch (thrown) {
    client.close();
    if (!(thrown instanceof Fault) || pool.mayProxy(target)) throw thrown;
    return undefined;
  }
}

async function readMeta(client: TalosClient, options: { signal?: AbortSignal }): Promise<{ holdsMeta?: true }> {
  const volumes = (await listPresent(client, resourceKinds.volumeStatuses, options)) ?? [];
  return volumes.some(({ id, spec: { phase } }) => id === 'META' && phase === 'ready') ? { holdsMeta: true } : {};
}

const isFault = (thrown: unknown, code: string): boolean => thrown instanceof Fault && thrown.code === code;
