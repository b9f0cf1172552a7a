import { type ServiceError, status } from '@grpc/grpc-js';
import type { Fault } from '../../core/fault.ts';
import { ruleFor } from './retry-rules.ts';
import { talosCancelled, talosUnreachable } from './talos-faults.ts';

export interface FaultContext {
  readonly at: string;
  readonly call: string;
  /** Set if the client cancelled the call, by the caller's signal or at the deadline. */
  readonly ended?: 'signal' | 'deadline';
  /** Redacts secrets from error text that may quote the request. */
  readonly redact?: (text: string) => string;
}

/** Converts a failed call to a fault, of kind `environment` if a retry may help and `operator` otherwise. */
export function faultOfGrpc(error: Pick<ServiceError, 'code' | 'details'>, context: FaultContext): Fault {
  const { at, call, ended, redact = (text: string) => text } = context;
  const details = redact(stripGrpcBoilerplate(error.details));
  if (ended === 'signal') return talosCancelled({ at, call, reason: details });
  if (ended === 'deadline') return talosUnreachable({ at, call, reason: 'no answer in time' }, { isTimeout: true });
  const isTimeout = error.code === status.DEADLINE_EXCEEDED || /ETIMEDOUT|context deadline exceeded/.test(details);
  return ruleFor({ code: error.code, call, details }).fault({ at, call, reason: details }, { isTimeout });
}

const noConnectionPrefix = 'No connection established. ';

/** Whether the call was never sent, because grpc-js had no connection. */
export const wasNeverSent = (error: Pick<ServiceError, 'code' | 'details'>): boolean =>
  error.code === status.UNAVAILABLE && error.details.startsWith(noConnectionPrefix);

/** Strips the boilerplate that grpc-js adds to connection errors. */
export const stripGrpcBoilerplate = (details: string): string =>
  details.replace(/^No connection established\. Last error: (Error: )?/, '').replace(/\.? ?Resolution note: ?$/, '');

export const isServiceError = (thrown: unknown): thrown is ServiceError =>
  thrown instanceof Error && 'code' in thrown && 'details' in thrown && 'metadata' in thrown;

/** Statuses that may come from a connection rather than from the machine's answer. */
export const connectionStatuses: ReadonlySet<status> = new Set([
  status.CANCELLED,
  status.DEADLINE_EXCEEDED,
  status.INTERNAL,
  status.UNAUTHENTICATED,
  status.UNAVAILABLE,
]);
