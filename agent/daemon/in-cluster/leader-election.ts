import { agentName, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { digText, type KubeObject } from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

const renewInterval: Millis = seconds(10);
/** The leader stops well before another replica may take over. */
const renewDeadline: Millis = seconds(40);
const leaseDuration: Millis = seconds(60);

const leaseRef = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: { name: agentName, namespace: rackwrightNamespace },
} as const;

export interface Election {
  /**
   * Resolves once this replica leads, or with `undefined` when the signal aborts. It waits for `holdBack`, unless another
   * replica has led meanwhile, which `wasRelieved` reports.
   */
  acquire(signal: AbortSignal, holdBack?: Millis): Promise<{ readonly wasRelieved: boolean } | undefined>;
  /** Renews the Lease. Resolves when it is lost or the signal aborts. */
  hold(signal: AbortSignal): Promise<void>;
  /** Never rejects. */
  release(): Promise<void>;
}

export interface ElectionOptions {
  readonly kube: UseKube;
  readonly clock: Clock;
  /** The node's name. At most one replica runs on a node, so a restarted one may continue its own Lease. */
  readonly identity: string;
  /** No other replica can exist, so an API outage is only a wait. */
  readonly isAlone: () => boolean;
}

/**
 * Elects the replica that does the work. This is not the cluster lock, which the leader holds only during a run so that
 * the command line is not locked out. Clocks of different nodes are never compared.
 */
export function leaderElection({ kube, clock, identity, isAlone }: ElectionOptions): Election {
  const { apiVersion, kind, metadata } = leaseRef;
  const read = (signal?: AbortSignal) =>
    kube((client) => client.get(apiVersion, kind, metadata.name, metadata.namespace, signal));
  const holderOf = (lease: KubeObject | undefined) => digText(lease, 'spec', 'holderIdentity');
  const write = (before: KubeObject | undefined, isHeld: boolean, signal?: AbortSignal) => {
    const { resourceVersion } = before?.metadata ?? {};
    const renewTime = clock.now().toISOString().replace('Z', '000Z');
    const spec = isHeld ? { holderIdentity: identity, leaseDurationSeconds: leaseDuration / 1000, renewTime } : {};
    const lease = { ...leaseRef, metadata: { ...metadata, ...(resourceVersion && { resourceVersion }) }, spec };
    return kube((client) => client.apply(lease, signal));
  };
  return {
    async acquire(signal, holdBack = seconds(0)) {
      const since = clock.monotonic();
      let seen: { readonly version: string | undefined; readonly at: Millis } | undefined;
      let wasRelieved = false;
      const attempt = async () => {
        // A creation cannot be conditional, so it claims nothing.
        const lease = (await read(signal)) ?? (await write(undefined, false, signal));
        const { resourceVersion: version } = lease.metadata;
        if (seen === undefined || seen.version !== version) seen = { version, at: clock.monotonic() };
        const holder = holderOf(lease);
        const isFree = holder === undefined || holder === identity || clock.monotonic() - seen.at >= leaseDuration;
        wasRelieved ||= holder !== undefined && holder !== identity;
        if (!isFree || (!wasRelieved && clock.monotonic() - since < holdBack)) return false;
        await write(lease, true, signal);
        return true;
      };
      while (!signal.aborted) {
        const isLeader = await attempt().catch(() => {
          // The holder could not renew during an API outage either.
          seen = undefined;
          return false;
        });
        if (isLeader) return { wasRelieved };
        await clock.sleep(renewInterval, signal);
      }
      return undefined;
    },
    async hold(signal) {
      let renewedAt = clock.monotonic();
      const renew = async (ended: AbortSignal) => {
        const startedAt = clock.monotonic();
        const lease = await read(ended);
        if (holderOf(lease) !== identity) return 'lost';
        await write(lease, true, ended);
        renewedAt = startedAt;
        return 'renewed';
      };
      for (;;) {
        await clock.sleep(renewInterval, signal);
        if (signal.aborted) return;
        // A request that hangs must not outlast the deadline.
        const round = new AbortController();
        const ended = AbortSignal.any([signal, round.signal]);
        const result = await Promise.race([renew(ended).catch(() => undefined), clock.sleep(renewInterval, ended)]);
        round.abort();
        if (result === 'lost' || (clock.monotonic() - renewedAt >= renewDeadline && !isAlone())) return;
      }
    },
    async release() {
      const lease = await read().catch(() => undefined);
      if (holderOf(lease) === identity) await write(lease, false).catch(() => undefined);
    },
  };
}
