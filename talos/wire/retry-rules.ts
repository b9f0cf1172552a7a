import { status } from '@grpc/grpc-js';
import type { Fault } from '../../core/fault.ts';
import {
  talosAlreadyExists,
  talosAlreadyGone,
  talosCertificateOutOfDate,
  talosCertificateRequired,
  talosFailed,
  talosForbidden,
  talosForeignCertificate,
  talosKeysExpired,
  talosNotFound,
  talosNotReady,
  talosNotSupported,
  talosOtherNode,
  talosRefused,
  talosUnreachable,
} from './talos-faults.ts';

/** How to handle a failed call: retry later, treat it as already done, or give up. */
export type RetryAction = 'wait' | 'done' | 'stop';

export interface RetryRule {
  /** Method names. Defaults to all methods. */
  readonly calls?: readonly string[];
  readonly code: status;
  readonly text?: RegExp;
  readonly means: RetryAction;
  readonly fault: typeof talosRefused;
}

/** Delete calls, for which a missing target means success. */
const deletions = [
  'EtcdRemoveMemberByID',
  'MetaDelete',
  'LogicalVolumeRemove',
  'VolumeGroupRemove',
  'PhysicalVolumeRemove',
  'Destroy',
  'Remove',
];

/**
 * Classifies failed calls. The first matching rule wins, and the last rules match any call. The patterns match error
 * text from OpenSSL (Node 24), Talos 1.11 to 1.14 and COSI.
 */
export const retryRules: readonly RetryRule[] = [
  // RFC 8446 6.2 alert 116. With TLS 1.2, a Go server sends bad_certificate instead.
  {
    code: status.UNAVAILABLE,
    text: /certificate[ _]required|alert bad certificate|alert number (42|116)/i,
    means: 'stop',
    fault: talosCertificateRequired,
  },
  // RFC 8446 6.2 alert 45: the machine considers the client certificate expired.
  {
    code: status.UNAVAILABLE,
    text: /alert certificate expired|alert number 45/i,
    means: 'wait',
    fault: talosKeysExpired,
  },
  {
    code: status.UNAVAILABLE,
    text: /unable to (verify the first|get (local )?issuer) certificate|self[- ]signed certificate|unknown ca\b|certificate signature failure|signed by unknown authority/i,
    means: 'stop',
    fault: talosForeignCertificate,
  },
  // Machine certificates last a day, so this is transient after a long power-off or with a wrong clock.
  {
    code: status.UNAVAILABLE,
    text: /certificate has expired|certificate is not yet valid/i,
    means: 'wait',
    fault: talosCertificateOutOfDate,
  },
  // A machine whose address just changed will soon issue a new certificate.
  {
    code: status.UNAVAILABLE,
    text: /does not match certificate's altnames|x509: certificate is valid for/i,
    means: 'wait',
    fault: talosOtherNode,
  },
  // How grpc-js reports a connection lost mid-call, except for ECONNRESET and ETIMEDOUT, which are UNAVAILABLE.
  {
    code: status.INTERNAL,
    text: /^Received RST_STREAM with code \d+ (triggered by internal client error|\(Call ended without gRPC status\))/,
    means: 'wait',
    fault: talosUnreachable,
  },
  // COSI: this Talos version lacks the resource type or namespace.
  { code: status.PERMISSION_DENIED, text: /is not supported/, means: 'stop', fault: talosNotSupported },
  // Before 1.13, maintenance mode limits messages to 4 MiB. Every other limit is 32 MiB.
  { code: status.RESOURCE_EXHAUSTED, text: /larger than/i, means: 'stop', fault: talosRefused },
  { calls: deletions, code: status.NOT_FOUND, means: 'done', fault: talosAlreadyGone },
  // LVM and MD can also return this status, which means that the target was not deleted.
  { calls: deletions, code: status.ALREADY_EXISTS, means: 'stop', fault: talosRefused },
  // The caller chose the image or disk name, so waiting will not make it appear.
  { calls: ['Pull', 'ImagePull', 'BlockDeviceWipe'], code: status.NOT_FOUND, means: 'stop', fault: talosRefused },
  // The machine has only one boot entry (systemd-boot) or slot (GRUB).
  {
    calls: ['Rollback'],
    code: status.UNKNOWN,
    text: /previous UKI not found|label does not exist/,
    means: 'stop',
    fault: talosRefused,
  },
  // The installer did not start, because Talos has collected its image.
  {
    calls: ['Upgrade'],
    code: status.INTERNAL,
    text: /not found in containerd store/,
    means: 'wait',
    fault: talosNotFound,
  },

  { code: status.CANCELLED, means: 'wait', fault: talosUnreachable },
  { code: status.UNKNOWN, means: 'wait', fault: talosFailed },
  { code: status.INVALID_ARGUMENT, means: 'stop', fault: talosRefused },
  { code: status.DEADLINE_EXCEEDED, means: 'wait', fault: talosUnreachable },
  { code: status.NOT_FOUND, means: 'wait', fault: talosNotFound },
  // The caller must check that it was done for this cluster; the presence of etcd data does not show that.
  { code: status.ALREADY_EXISTS, means: 'done', fault: talosAlreadyExists },
  { code: status.PERMISSION_DENIED, means: 'stop', fault: talosForbidden },
  { code: status.RESOURCE_EXHAUSTED, means: 'wait', fault: talosFailed },
  { code: status.FAILED_PRECONDITION, means: 'wait', fault: talosNotReady },
  { code: status.ABORTED, means: 'wait', fault: talosFailed },
  { code: status.OUT_OF_RANGE, means: 'stop', fault: talosRefused },
  { code: status.UNIMPLEMENTED, means: 'stop', fault: talosNotSupported },
  { code: status.INTERNAL, means: 'wait', fault: talosFailed },
  { code: status.UNAVAILABLE, means: 'wait', fault: talosUnreachable },
  { code: status.DATA_LOSS, means: 'wait', fault: talosFailed },
  { code: status.UNAUTHENTICATED, means: 'stop', fault: talosForbidden },
];

/** Fallback for a status without a rule, such as one from a future gRPC version. */
const unknownStatus: RetryRule = { code: status.UNKNOWN, means: 'wait', fault: talosFailed };

export function ruleFor({ code, call, details }: { code: status; call: string; details: string }): RetryRule {
  return (
    retryRules.find(
      (rule) => rule.code === code && (rule.calls?.includes(call) ?? true) && (rule.text?.test(details) ?? true),
    ) ?? unknownStatus
  );
}

const doneCodes: readonly string[] = ['talos/already-exists', 'talos/already-gone'];

/** Classifies a fault for retrying. */
export const retryActionOf = ({ kind, code }: Fault): RetryAction =>
  kind === 'environment' ? 'wait' : doneCodes.includes(code) ? 'done' : 'stop';
