import { isDeepStrictEqual } from 'node:util';
import {
  agentApiVersion,
  agentName,
  operationAnnotations,
  type operationPhases,
  rackwrightNamespace,
} from '../../../cluster/catalog/cluster-agent/names.ts';
import type { KubeObject } from '../../../cluster/index.ts';
import type { Clock } from '../../../core/ports.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';

export type Phase = (typeof operationPhases)[number];

/** All that a new leader needs to continue, besides the journal. */
export interface OperationStatus {
  readonly phase: Phase;
  readonly message: string;
  readonly planHash?: string;
  /** The first changes of the plan, for review. */
  readonly changes?: readonly string[];
  /** The number of machines that the plan changes. */
  readonly machines?: number;
  /** The digest of the Rack's spec that the plan was made for. */
  readonly desiredState?: string;
  /** The plan may run, and be resumed, for as long as that spec is unchanged. */
  readonly isApproved?: boolean;
  /** The `once` steps that a retry permits, until they start. */
  readonly retrySteps?: readonly string[];
  /** The value of the retry annotation when the operation failed. */
  readonly handledRetry?: string;
}

type Request = keyof typeof operationAnnotations;

export interface Operation {
  readonly status: OperationStatus | undefined;
  readonly requests: Readonly<Record<Request, string | undefined>>;
}

export interface OperationResource {
  read(): Promise<Operation>;
  /** Writes the status if it differs, and records an Event if the phase has changed. */
  write(status: OperationStatus): Promise<void>;
  /** Removes an annotation that has had its effect. */
  clear(request: Request): Promise<void>;
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
  readonly lastTransitionTime: string;
}

type Stored = KubeObject & { readonly status?: OperationStatus & { readonly conditions?: readonly Condition[] } };

const conditionPhases: Readonly<Record<string, readonly Phase[]>> = {
  Ready: ['UpToDate'],
  Reconciling: ['Waiting', 'Running'],
  Stalled: ['Blocked', 'Failed'],
};

/** The rack's Operation. All requests end with `signal`, so a replica that has lost the lead writes nothing. */
export function operationResource(
  { kube, rack, signal }: { readonly kube: UseKube; readonly rack: string; readonly signal: AbortSignal },
  clock: Pick<Clock, 'now'>,
): OperationResource {
  const ref = {
    apiVersion: agentApiVersion,
    kind: 'Operation',
    metadata: { name: rack, namespace: rackwrightNamespace },
  };
  const get = (): Promise<Stored | undefined> =>
    kube((client) => client.get(ref.apiVersion, ref.kind, rack, rackwrightNamespace, signal));
  const recordEvent = (operation: KubeObject, { phase, message }: OperationStatus, now: string) =>
    kube((client) =>
      client.apply(
        {
          apiVersion: 'v1',
          kind: 'Event',
          metadata: { name: `${rack}.${operation.metadata.resourceVersion}`, namespace: rackwrightNamespace },
          involvedObject: { apiVersion: ref.apiVersion, kind: ref.kind, ...ref.metadata, uid: operation.metadata.uid },
          type: conditionPhases['Stalled']?.includes(phase) ? 'Warning' : 'Normal',
          reason: phase,
          message,
          source: { component: agentName },
          firstTimestamp: now,
          lastTimestamp: now,
          count: 1,
        },
        signal,
      ),
    );
  return {
    async read() {
      const found = await get();
      const { conditions: _, ...status } = found?.status ?? {};
      const request = (name: Request) => found?.metadata.annotations?.[operationAnnotations[name]];
      return {
        status: found?.status && (status as OperationStatus),
        requests: { approve: request('approve'), retry: request('retry'), suspend: request('suspend') },
      };
    },
    async write(status) {
      const before = await get();
      const now = clock
        .now()
        .toISOString()
        .replace(/\.\d+Z$/, 'Z');
      const conditions = Object.entries(conditionPhases).map(([type, phases]): Condition => {
        const value = phases.includes(status.phase) ? 'True' : 'False';
        const same = before?.status?.conditions?.find((one) => one.type === type && one.status === value);
        const lastTransitionTime = same?.lastTransitionTime ?? now;
        return { type, status: value, reason: status.phase, message: status.message, lastTransitionTime };
      });
      if (isDeepStrictEqual(before?.status, { ...status, conditions })) return;
      const { resourceVersion } = before?.metadata ?? {};
      const metadata = { ...ref.metadata, ...(resourceVersion && { resourceVersion }) };
      const written = await kube((client) =>
        client.apply({ ...ref, metadata, status: { ...status, conditions } }, signal),
      );
      if (before?.status?.phase !== status.phase) await recordEvent(written, status, now).catch(() => undefined);
    },
    clear(request) {
      // In a merge patch, `null` removes a field.
      const annotations = { [operationAnnotations[request]]: null as unknown as string };
      return kube((client) => client.change({ ...ref, metadata: { ...ref.metadata, annotations } }, signal));
    },
  };
}
