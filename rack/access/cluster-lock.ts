import type { KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock, Processes } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { UseKube } from './cluster-access.ts';

interface Lease extends KubeObject {
  readonly spec?: { readonly holderIdentity?: string; readonly renewTime?: string };
}

/** Lease annotation with the holder's process id, as returned by `Processes`. */
const processKey = 'rackwright.dev/process';

export const leaseRef = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: { name: 'rackwright', namespace: 'kube-system' },
} as const;

const renewInterval: Millis = seconds(10);
/** A Lease that is not renewed for this long, while the API is reachable, has expired. */
const leaseDuration: Millis = seconds(40);
const releaseTimeout: Millis = seconds(3);

const clusterLocked = defineFault<{ by: string }>('rack/cluster-claimed', {
  kind: 'operator',
  exitCode: 5,
  title: ({ by }) => `The cluster is locked by ${by}`,
  state: () =>
    'Nothing was started: concurrent runs could take down two machines that must not be down at the same time.',
  remedy: () => 'Wait for that run to finish, then run the same command again.',
});

/** The cluster lock: the right to take machines down, held by one run at a time across all hosts. */
export interface ClusterLock {
  /** Acquires the lock. It must precede every step that changes the cluster. */
  readonly step: Step;
  /** Verifies the lock right before a machine goes down, because a suspended host may have lost it. */
  readonly gate: Gate;
  /** Releases the lock. Never rejects. */
  release(): Promise<void>;
}

/**
 * Implements the lock as a Lease, as in Kubernetes leader election, because two operators share nothing but the
 * cluster. Writes are conditional on `metadata.resourceVersion`, so only one of two concurrent requests wins. Clocks of
 * different hosts are never compared: expiry is detected by watching for renewals, unless the holder is a process on
 * this host that has exited.
 */
export function clusterLock({
  kube,
  clock,
  own,
  processes,
  warn = () => undefined,
}: {
  readonly kube: UseKube;
  readonly clock: Clock;
  /** Human-readable holder identity. It must be unique to this run. */
  readonly own: string;
  readonly processes?: Processes | undefined;
  /** Called with a warning when the lock is taken over from another holder. */
  readonly warn?: (reason: string) => void;
}): ClusterLock {
  const ended = new AbortController();
  let renewing: Promise<void> | undefined;
  /** The other holder's last renewal, and when this run first saw it. */
  let other: { readonly renewed: string | undefined; readonly since: Millis } | undefined;

  const read = (signal?: AbortSignal): Promise<Lease | undefined> =>
    kube((client) =>
      client.get(leaseRef.apiVersion, leaseRef.kind, leaseRef.metadata.name, leaseRef.metadata.namespace, signal),
    ).catch((thrown: unknown) => {
      // The holder could not renew during an API outage either, so restart the expiry timer.
      other = undefined;
      throw thrown;
    });
  const write = (before: Lease | undefined, { metadata, ...spec }: Partial<Lease>, signal?: AbortSignal) =>
    kube((client) => {
      const { resourceVersion } = before?.metadata ?? {};
      const version = resourceVersion === undefined ? {} : { resourceVersion };
      return client.apply(
        { ...leaseRef, ...spec, metadata: { ...metadata, ...leaseRef.metadata, ...version } },
        signal,
      );
    });
  const buildLease = async () => {
    const process = await processes?.own();
    return {
      metadata: { ...leaseRef.metadata, ...(process === undefined ? {} : { annotations: { [processKey]: process } }) },
      spec: {
        holderIdentity: own,
        leaseDurationSeconds: leaseDuration / 1000,
        // Kubernetes requires microsecond precision here.
        renewTime: clock.now().toISOString().replace('Z', '000Z'),
      },
    };
  };
  const hasEnded = async ({ metadata }: Lease) => {
    const process = metadata.annotations?.[processKey];
    return process !== undefined && (await processes?.hasEnded(process)) === true;
  };
  const renew = async () => {
    while (!ended.signal.aborted) {
      await clock.sleep(renewInterval, ended.signal);
      const lease = await read(ended.signal).catch(() => undefined);
      if (lease?.spec?.holderIdentity === own)
        await write(lease, await buildLease(), ended.signal).catch(() => undefined);
    }
  };

  return {
    step: defineStep<Lease | undefined>({
      id: 'claim-cluster',
      title: 'Acquire cluster lock (Lease in kube-system)',
      after: [],
      timeout: minutes(5),
      async check(_past, signal) {
        const lease = await read(signal);
        const { holderIdentity: by, renewTime: renewed } = lease?.spec ?? {};
        if (by === own) return done;
        if (lease === undefined || by === undefined) return todo('the lock is free', { found: lease });
        if (await hasEnded(lease)) return todo(`lock holder ${by} has exited`, { found: lease });
        if (other !== undefined && other.renewed !== renewed) throw clusterLocked({ by });
        other ??= { renewed, since: clock.monotonic() };
        if (clock.monotonic() - other.since >= leaseDuration)
          return todo(`the Lease held by ${by} has expired`, { found: lease });
        return blocked(`locked by ${by}; waiting for the Lease to be renewed or to expire`);
      },
      async apply(found, signal) {
        await write(found, await buildLease(), signal);
        const { holderIdentity: by } = found?.spec ?? {};
        if (by !== undefined) warn(`${by} exited without releasing the cluster lock; this run has taken it over.`);
        renewing ??= renew();
      },
    }),
    gate: {
      id: 'cluster-claim',
      title: 'No other run holds the cluster lock',
      hint: 'Contact the named holder. The lock of a killed run expires on its own.',
      isFinal: true,
      async check(_found, signal) {
        const by = (await read(signal))?.spec?.holderIdentity;
        if (by === own) return pass;
        // A dry run does not acquire the lock.
        if (renewing === undefined) return by === undefined ? pass : wait(`the cluster is locked by ${by}`);
        return stop(clusterLocked({ by: by ?? 'another run' }));
      },
    },
    async release() {
      ended.abort();
      await renewing;
      if (renewing === undefined) return;
      const signal = AbortSignal.timeout(scaleTimeout(releaseTimeout));
      const lease = await read(signal).catch(() => undefined);
      if (lease?.spec?.holderIdentity === own) await write(lease, {}, signal).catch(() => undefined);
    },
  };
}
