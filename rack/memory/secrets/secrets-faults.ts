import { defineFault } from '../../../core/fault.ts';

export const secretsLost = defineFault<{ path: string }>('installer/secrets-lost', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path }) => `Secrets were generated for this cluster earlier, but ${path} is missing`,
  state: () => 'No new secrets were generated: machines installed with the old ones would reject them.',
  remedy: ({ path }) =>
    `Restore ${path} from a backup. To create a new cluster instead, give it a different name in the rack file.`,
});

export const secretsTooOpen = defineFault<{ path: string; mode: string }>('installer/secrets-too-open', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, mode }) => `${path} is accessible to other users (mode ${mode})`,
  state: () => 'Nothing was started.',
  remedy: ({ path }) => `Run: chmod 600 ${path}`,
});

export const identityMissing = defineFault<{ path: string; identityPath: string }>('installer/identity-missing', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, identityPath }) => `${path} is encrypted, but ${identityPath} contains no age identity to decrypt it`,
  state: () => 'Nothing was started.',
  remedy: ({ identityPath }) => `Restore ${identityPath} from a backup, or point SOPS_AGE_KEY_FILE at the right file.`,
});

export const noSecrets = defineFault<{ rack: string; path: string }>('installer/no-secrets', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack, path }) => `No secrets for cluster ${rack} found in ${path}`,
  state: () => 'Nothing was written.',
  remedy: () =>
    'Import the secrets of an existing cluster with rackwright secrets import, pass the right state directory with --state, or install the cluster with rackwright up. Commands that have the option also work with --talosconfig.',
});

export const secretsDiffer = defineFault<{ shared: string; own: string }>('rack/secrets-of-other-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ shared, own }) => `${shared} and ${own} hold the secrets of two different clusters`,
  state: () => 'Nothing was started, and neither file was changed.',
  remedy: () => 'Give this rack another name or its own state directory (--state), or correct secrets.file.',
});

export const sharedSecretsOutdated = defineFault<{ shared: string; own: string }>('rack/secrets-file-outdated', {
  kind: 'operator',
  exitCode: 4,
  title: ({ shared, own }) => `${shared} has an older CA than ${own}`,
  state: () => 'Nothing was started, and neither file was changed.',
  remedy: ({ shared, own }) =>
    `Check out the version of ${shared} from after the CA rotation. If it was never committed, copy ${own} over it and run rackwright secrets rekey. If the cluster uses the older CA again, move ${own} away.`,
});
