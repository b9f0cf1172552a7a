import { defineFault } from '../../core/fault.ts';

const nothingWritten = () => 'No file was written, and the cluster was not changed.';

export const noEndpoints = defineFault<{ path: string; context: string }>('rack/no-endpoints', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, context }) => `Context ${context} of talosconfig ${path} has no endpoints`,
  state: () => 'No machine was contacted.',
  remedy: () => 'Pass the address of a control plane with --endpoints.',
});

export const noControlPlane = defineFault<{ reasons: readonly string[] }>('rack/no-control-plane-read', {
  kind: 'environment',
  title: ({ reasons }) => `Cannot read a control plane, which holds the cluster secrets: ${reasons.join('; ')}`,
  state: nothingWritten,
  remedy: () => 'Check that the talosconfig belongs to this cluster, or name a running control plane with --endpoints.',
});

export const noConfig = defineFault<{ at: string }>('rack/no-machine-config', {
  kind: 'environment',
  title: ({ at }) => `The machine at ${at} has not loaded its machine config`,
  state: nothingWritten,
  remedy: () => 'Wait until it has booted, then run the same command again.',
});

export const configPending = defineFault<{ names: readonly string[] }>('rack/config-pending', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) => `A machine config change is staged or being tried on ${names.join(', ')}`,
  state: nothingWritten,
  remedy: () =>
    'Wait for a tried change to be reverted, or reboot to activate a staged one. Then run the same command again.',
});

export const secretsDisagree = defineFault<{ one: string; other: string; keys: readonly string[] }>(
  'rack/secrets-disagree',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ one, other, keys }) => `Control planes ${one} and ${other} have different secrets: ${keys.join(', ')}`,
    state: nothingWritten,
    remedy: () => 'Finish the rotation that is in progress (talosctl rotate-ca), then run the same command again.',
  },
);

export const notReproducible = defineFault<{ problems: readonly string[] }>('rack/config-not-reproducible', {
  kind: 'operator',
  exitCode: 3,
  title: ({ problems }) =>
    `A rack file cannot describe this cluster exactly:${problems.map((one) => `\n  ${one}`).join('')}`,
  state: nothingWritten,
  remedy: () => 'Change these fields on the machines (talosctl edit machineconfig), then run the same command again.',
});

export const otherSecrets = defineFault<{ name: string; path: string }>('rack/other-secrets', {
  kind: 'operator',
  exitCode: 4,
  title: ({ name, path }) => `${path} holds other secrets than those of the running cluster ${name}`,
  state: nothingWritten,
  remedy: () => 'Give this cluster another name (--name) or its own state directory (--state).',
});
