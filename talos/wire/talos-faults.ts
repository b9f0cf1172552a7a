import { defineFault } from '../../core/fault.ts';

interface Call {
  /** Host and port of the machine. */
  readonly at: string;
  /** The Talos API method name. */
  readonly call: string;
  /** The error from the machine or the network. */
  readonly reason: string;
}

/** Read-only operations, which change nothing however they end. */
const readOnlyCalls: ReadonlySet<string> = new Set([
  'a TLS handshake',
  'a resource read',
  'Version',
  'Get',
  'List',
  'Watch',
  'ServiceList',
  'Events',
  'HealthCheck',
  'Kubeconfig',
  'GenerateClientConfiguration',
  'Time',
  'TimeCheck',
  'EtcdMemberList',
  'EtcdStatus',
  'EtcdAlarmList',
  'EtcdSnapshot',
  'EtcdDowngradeValidate',
  'ImageList',
  'Mounts',
  'Dmesg',
  'Logs',
  'Read',
  'Copy',
]);

export const isReadOnlyCall = (call: string): boolean => readOnlyCalls.has(call);

const unchanged = () => 'Nothing was changed by this call.';
const unknown = ({ call }: Call) =>
  readOnlyCalls.has(call) ? unchanged() : `It is unknown whether ${call} took effect until the machine is read again.`;

export const talosUnreachable = defineFault<Call>('talos/unreachable', {
  kind: 'environment',
  title: ({ at, call, reason }) => `The Talos API at ${at} did not answer ${call}: ${reason}`,
  state: unknown,
  remedy: ({ at }) => `If this persists, check the machine's console and the network path to ${at}.`,
});

/** Says nothing about the machine. It is raised as a timeout, which callers treat as unknown. */
export const talosProxyFailed = defineFault<Call & { readonly wasSent: boolean }>('talos/proxy-failed', {
  kind: 'environment',
  title: ({ at, call, reason }) => `No control plane could proxy ${call} to ${at}: ${reason}`,
  state: (call) => `The state of the machine is unknown. ${call.wasSent ? unknown(call) : unchanged()}`,
  remedy: () => 'Check that a control plane is running and that this computer can reach it on TCP port 50000.',
});

export const talosCancelled = defineFault<Call>('talos/cancelled', {
  kind: 'environment',
  title: ({ at, call }) => `The client cancelled ${call} at ${at} before a response arrived`,
  state: unknown,
  remedy: () => 'Run the command again. It checks the current state and resumes from there.',
});

export const talosNotReady = defineFault<Call>('talos/not-ready', {
  kind: 'environment',
  title: ({ at, call, reason }) => `The machine at ${at} is not ready for ${call}: ${reason}`,
  state: unchanged,
  remedy: () => "Wait and retry. If the error persists, check the machine's console.",
});

export const talosFailed = defineFault<Call>('talos/failed', {
  kind: 'environment',
  title: ({ at, call, reason }) => `${call} failed on the machine at ${at}: ${reason}`,
  state: unknown,
  remedy: () => "Check the error above. If it persists, check the machine's console.",
});

export const talosNotFound = defineFault<Call>('talos/not-found', {
  kind: 'environment',
  title: ({ at, call, reason }) => `${call} on the machine at ${at} returned NotFound: ${reason}`,
  state: unchanged,
  remedy: () => "Wait and retry. If the error persists, check the machine's console.",
});

export const talosInvalidResponse = defineFault<Call>('talos/garbled', {
  kind: 'environment',
  title: ({ at, call, reason }) => `Invalid response to ${call} from ${at}: ${reason}`,
  state: unknown,
  remedy: ({ at }) => `Check that ${at} is a Talos machine that runs a supported version.`,
});

export const talosRefused = defineFault<Call>('talos/refused', {
  kind: 'operator',
  title: ({ at, call, reason }) => `The machine at ${at} refused ${call}: ${reason}`,
  state: unchanged,
  remedy: () => 'Fix the cause in the rack file and run the command again.',
});

export const talosAlreadyExists = defineFault<Call>('talos/already-exists', {
  kind: 'operator',
  title: ({ at, call, reason }) => `${call} was already done on the machine at ${at}: ${reason}`,
  state: unchanged,
  remedy: () => 'If that was for a different cluster, wipe the machine before using it in this one.',
});

export const talosForbidden = defineFault<Call>('talos/forbidden', {
  kind: 'operator',
  title: ({ at, call, reason }) => `Permission denied for ${call} on the machine at ${at}: ${reason}`,
  state: unchanged,
  remedy: () => 'Use a client certificate with the role os:admin.',
});

export const talosNotSupported = defineFault<Call>('talos/not-supported', {
  kind: 'operator',
  title: ({ at, call, reason }) => `Talos at ${at} does not support ${call}: ${reason}`,
  state: unchanged,
  remedy: () => 'Boot a supported Talos version, or use a machine with the required role.',
});

export const talosCertificateRequired = defineFault<Call>('talos/certificate-required', {
  kind: 'operator',
  title: ({ at }) => `The machine at ${at} is already configured and requires a client certificate from its cluster`,
  state: unchanged,
  remedy: () => 'To reinstall it, wipe it first: run talosctl reset with the talosconfig of its cluster.',
});

export const talosForeignCertificate = defineFault<Call>('talos/foreign-certificate', {
  kind: 'operator',
  title: ({ at, reason }) =>
    `The machine at ${at} does not belong to this cluster (its certificate is not trusted): ${reason}`,
  state: unchanged,
  remedy: () => 'Check that no other machine uses this address, and that the secrets belong to this cluster.',
});

export const talosConfiguredByOthers = defineFault<{ at: string }>('talos/configured-by-others', {
  kind: 'operator',
  title: ({ at }) =>
    `The machine at ${at} was configured from elsewhere: it belongs to another cluster, or another operator is installing it`,
  state: () => 'The machine was not changed.',
  remedy: () =>
    'Check whether another operator is working on this rack. To install the machine here, wipe it first: run talosctl reset with the talosconfig of its cluster.',
});

export const talosAlreadyGone = defineFault<Call>('talos/already-gone', {
  kind: 'operator',
  title: ({ at, call, reason }) => `The target of ${call} no longer exists on the machine at ${at}: ${reason}`,
  state: unchanged,
  remedy: () => 'No action is needed.',
});

export const talosOtherNode = defineFault<Call>('talos/other-node', {
  kind: 'environment',
  title: ({ at, reason }) => `A different node of this cluster responded at ${at}: ${reason}`,
  state: unchanged,
  remedy: ({ at }) => `If this persists, check whether two machines use the address of ${at}.`,
});

/** Talos also reports this if the certificate is not yet valid by its own clock, which NTP will correct. */
export const talosKeysExpired = defineFault<Call>('talos/keys-expired', {
  kind: 'environment',
  title: ({ at }) => `The machine at ${at} rejected the client certificate as expired or not yet valid`,
  state: unchanged,
  remedy: () =>
    'Issue a new client certificate from the cluster secrets. If the current one is valid, correct the clock of the machine.',
});

export const talosCertificateOutOfDate = defineFault<Call>('talos/certificate-out-of-date', {
  kind: 'environment',
  title: ({ at, reason }) => `The certificate of the machine at ${at} is expired or not yet valid: ${reason}`,
  state: unchanged,
  remedy: () =>
    'Compare the clocks of this computer and the machine. The machine renews its certificate automatically.',
});

export const talosFingerprintMismatch = defineFault<{ at: string; expected: string; found: string }>(
  'talos/fingerprint-mismatch',
  {
    kind: 'operator',
    title: ({ at, expected, found }) =>
      `The machine at ${at} has certificate fingerprint ${found}, expected ${expected}`,
    state: () => 'Nothing was sent to the machine.',
    remedy: () =>
      "Compare it with the fingerprint on the machine's console, which changes on every boot and every 12 hours. If they differ, the connection is being intercepted.",
  },
);

export const talosStreamTruncated = defineFault<Call>('talos/stream-cut', {
  kind: 'environment',
  title: ({ at, call, reason }) => `The response to ${call} from ${at} was truncated: ${reason}`,
  state: unknown,
  remedy: () => 'The partial response was discarded. Run the command again.',
});

export const talosInstallerFailed = defineFault<{ at: string; call: string; exitCode: number; output: string }>(
  'talos/installer-failed',
  {
    kind: 'operator',
    title: ({ at, call, exitCode, output }) =>
      `The installer (${call}) on ${at} exited with code ${exitCode}: ${output}`,
    state: () => 'The machine still runs its previous version. The state of the disk for the next boot is unknown.',
    remedy: () => 'Do not reboot the machine until you have found the cause in the output. Then run the command again.',
  },
);
