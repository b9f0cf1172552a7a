import { defineFault } from '../../core/fault.ts';

export interface PortDetails {
  readonly protocol: 'UDP' | 'TCP';
  readonly address: string;
  readonly port: number;
}

const nothingServed = () => 'No boot service was started; no machine was answered.';

export const portTaken = defineFault<PortDetails & { holder: string | undefined }>('platform/port-taken', {
  kind: 'operator',
  title: ({ protocol, address, port, holder }) =>
    `${protocol} port ${port} on ${address} is in use by ${holder ?? 'a process that this user cannot inspect'}`,
  state: nothingServed,
  remedy: ({ protocol, port, holder }) =>
    holder === undefined
      ? `Find the process as root with ss -lnp ${protocol === 'UDP' ? '-u' : '-t'} 'sport = :${port}' and stop it, or set another port under boot.ports.`
      : `Stop ${holder}, or set another port under boot.ports in the rack file.`,
});

export const portForbidden = defineFault<PortDetails>('platform/port-forbidden', {
  kind: 'operator',
  title: ({ protocol, address, port }) => `Permission denied opening ${protocol} port ${port} on ${address}`,
  state: nothingServed,
  remedy: () =>
    'Ports below 1024 need root or CAP_NET_BIND_SERVICE. Run the command with sudo, grant that capability to its node binary, or use systemd socket activation (docs/privileges.md).',
});

export const addressMissing = defineFault<PortDetails>('platform/address-missing', {
  kind: 'environment',
  title: ({ protocol, address, port }) =>
    `Cannot open ${protocol} port ${port}: this host does not have the address ${address}`,
  state: nothingServed,
  remedy: ({ address }) => `Add ${address} to the interface (ip address add) and run the command again.`,
});

export const fileFailed = defineFault<{ path: string; verb: string; reason: string }>('platform/file-failed', {
  kind: 'operator',
  title: ({ path, verb, reason }) => `${path} cannot be ${verb}: ${reason}`,
  state: () => 'The file is unchanged. Progress so far is recorded in the journal.',
  remedy: ({ path }) => `Check free disk space and the permissions of ${path}, then run the command again.`,
});

export const pathInvalid = defineFault<{ path: string; verb: string; reason: string; remedy: string }>(
  'platform/path-wrong',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ path, verb, reason }) => `${path} cannot be ${verb}: ${reason}`,
    state: () => 'Nothing was written.',
    remedy: ({ remedy }) => remedy,
  },
);

export const notRegularFile = defineFault<{ path: string }>('platform/no-file', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `${path} is a pipe or a device, not a regular file`,
  state: () => 'Nothing was read or written.',
  remedy: ({ path }) => `Check who created it (ls -l ${path}), then remove it or use another path.`,
});

export const directoryInsecure = defineFault<{ directory: string; why: string; remedy: string }>(
  'platform/folder-open',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ directory, why }) => `Another user could modify the contents of ${directory}: ${why}`,
    state: () =>
      'Nothing was started. Files in this directory determine what machines boot and which disks are written.',
    remedy: ({ remedy }) => remedy,
  },
);

export const linkRefused = defineFault<{ path: string }>('platform/link-refused', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path }) => `${path} links to a file or directory that you do not own`,
  state: () => 'Nothing was read or written. Under sudo, such a link could give another user access as root.',
  remedy: () => 'Use the real path instead of the link, or run the command without sudo.',
});

export const directoryLocked = defineFault<{ directory: string; pid: number }>('platform/held-by-another', {
  kind: 'operator',
  exitCode: 5,
  title: ({ directory, pid }) => `Process ${pid} holds the lock on ${directory}`,
  state: () => 'Nothing was started. Concurrent runs could write the same disk twice.',
  remedy: ({ pid }) =>
    `Wait for process ${pid} to exit, or stop it with Ctrl-C in its terminal, then run the command again.`,
});

export const httpRequestFailed = defineFault<{ url: string; why: string; isCertificateError?: boolean }>(
  'platform/http-unanswered',
  {
    kind: 'environment',
    title: ({ url, why }) => `Request to ${url} failed: ${why}`,
    state: () => 'Nothing was downloaded.',
    remedy: ({ isCertificateError }) =>
      isCertificateError
        ? 'If the server has a private CA, add it to the CA store of this computer, or name its PEM file in NODE_EXTRA_CA_CERTS.'
        : 'Check that the server is running and that this host has a route to it, or set HTTPS_PROXY.',
  },
);

export const certificateUntrusted = defineFault<{ url: string; shown: string; wanted: string | undefined }>(
  'platform/certificate-unknown',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ url, shown, wanted }) =>
      wanted === undefined
        ? `The certificate of ${url} is not trusted: ${shown}`
        : `The certificate of ${url} does not match the pinned fingerprint: ${shown}`,
    state: () => 'No request and no credentials were sent.',
    remedy: ({ shown }) =>
      `Compare this fingerprint with the one in the BMC web interface. If they match, pin it in the rack file: bmc.certificate: '${shown}'`,
  },
);

export const needsLinux = defineFault<{ platform: string }>('platform/needs-linux', {
  kind: 'operator',
  title: ({ platform }) => `Serving network boots needs Linux, but this computer runs ${platform}`,
  state: () => 'No boot request was answered.',
  remedy: () => 'Run this command on a Linux computer or virtual machine that is attached to the provisioning network.',
});
