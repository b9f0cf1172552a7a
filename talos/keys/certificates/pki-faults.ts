import { defineFault } from '../../../core/fault.ts';

const unchanged = () => 'Nothing was changed, and no machine was contacted.';

export const caUnusable = defineFault<{ authority: string; why: string }>('talos/authority-unusable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ authority, why }) => `The CA ${authority} in the cluster secrets is unusable: ${why}`,
  state: unchanged,
  remedy: () =>
    'Restore the cluster secrets from a backup. New secrets cannot access a cluster that was created with the old ones.',
});

export const caExpired = defineFault<{ authority: string; since: string }>('talos/authority-expired', {
  kind: 'operator',
  exitCode: 4,
  title: ({ authority, since }) => `The CA ${authority} in the cluster secrets expired on ${since}`,
  state: unchanged,
  remedy: () => 'Check the clock of this computer. If it is correct, rotate the CA (talosctl rotate-ca).',
});

export const caNotYetValid = defineFault<{ now: string; begins: string }>('talos/authority-not-begun', {
  kind: 'operator',
  exitCode: 3,
  title: ({ now, begins }) =>
    `The cluster CA is not valid until ${begins}, but the clock of this computer reads ${now}`,
  state: () =>
    'No certificate was issued, because it would expire too early or be expired already. Nothing was written.',
  remedy: () =>
    'Correct the clock of this computer and run the command again. If the clock is correct, the secrets were generated with a wrong clock and cannot be used yet: if no machine is installed, rename the cluster in the rack file to get new ones.',
});

export const talosconfigInvalid = defineFault<{ reasons: readonly string[] }>('talos/talosconfig-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: ({ reasons }) => `Cannot parse the talosconfig: ${reasons.join('; ')}`,
  state: unchanged,
  remedy: () => 'Fix or restore the file, or generate a new one from the cluster secrets.',
});

export const clientExpired = defineFault<{ since: string }>('talos/client-certificate-expired', {
  kind: 'operator',
  exitCode: 4,
  title: ({ since }) => `The client certificate of the talosconfig expired on ${since}`,
  state: unchanged,
  remedy: () => 'Issue a new client certificate from the cluster secrets, or check the clock of this computer.',
});

export const clientUnusable = defineFault<{ why: string }>('talos/client-certificate-unusable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ why }) => `The client certificate of the talosconfig is unusable: ${why}`,
  state: unchanged,
  remedy: () => 'Issue a new client certificate from the cluster secrets.',
});

export const otherClusterKeys = defineFault('talos/other-cluster-keys', {
  kind: 'operator',
  exitCode: 4,
  title: () => 'The talosconfig and the cluster secrets belong to different clusters: their CAs differ',
  state: unchanged,
  remedy: () =>
    'Use the talosconfig that was generated from these secrets, or issue a new client certificate from them.',
});

export const certificateUnreadable = defineFault<{ name: string }>('talos/certificate-unreadable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name }) => `Cannot parse a certificate, so its expiry is unknown: ${name}`,
  state: unchanged,
  remedy: () =>
    'Restore the file that contains it, or generate a new talosconfig or kubeconfig from the cluster secrets.',
});

export const kubeconfigInvalid = defineFault('talos/kubeconfig-invalid', {
  kind: 'operator',
  exitCode: 4,
  title: () => 'Cannot parse the kubeconfig: expected YAML with clusters and users',
  state: unchanged,
  remedy: () => 'Restore the file, or fetch a new kubeconfig from any control plane.',
});
