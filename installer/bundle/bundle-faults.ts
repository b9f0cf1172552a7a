import { defineFault } from '../../core/fault.ts';

const listed = (lines: readonly string[]): string => lines.map((line) => `\n  ${line}`).join('');

export const bundleMissing = defineFault<{ path: string }>('installer/bundle-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `The bundle ${path} does not exist`,
  state: () => 'Nothing was started.',
  remedy: () => 'Correct the path, or create the bundle with rackwright bundle create.',
});

export const bundleCorrupt = defineFault<{ path: string; why: string }>('installer/bundle-corrupt', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, why }) => `The bundle ${path} cannot be used: ${why}`,
  state: () => 'Nothing of it was served or copied.',
  remedy: () => 'Copy it again from the computer that created it, and check it with rackwright bundle verify.',
});

export const bundleUntrusted = defineFault<{ path: string; why: string }>('installer/bundle-untrusted', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, why }) => `The bundle ${path} is not trusted: ${why}`,
  state: () => 'Nothing of it was served or copied.',
  remedy: () => 'Use a bundle that was created with this rackwright.lock, and with --sign-key if a public key is set.',
});

export const keyUnusable = defineFault<{ path: string; why: string }>('installer/bundle-key-unusable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `Cannot use the key ${path}: ${why}`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Name an unencrypted PEM key. openssl genpkey -algorithm ed25519 creates one, and openssl pkey -pubout prints its public key.',
});

export const contentMissing = defineFault<{ missing: readonly string[]; unread: readonly string[] }>(
  'installer/bundle-incomplete',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ missing }) => `Neither a bundle nor the registry on the control planes has:${listed(missing)}`,
    state: ({ unread }) =>
      `No disk was written and no node was cordoned.${unread.length === 0 ? '' : ` No registry could be read (${unread.join('; ')}).`}`,
    remedy: () =>
      'Run rackwright bundle create with this rack file, and pass the result with --bundle. If a bundle was created with --since, also pass its base.',
  },
);

export const baseMissing = defineFault<{ names: readonly string[] }>('installer/bundle-base-missing', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) => `The bundle was created with --since, and its base has parts of:${listed(names)}`,
  state: () => 'These were not copied.',
  remedy: () => 'Use the base bundle first, or create a complete bundle.',
});

export const downloadFailed = defineFault<{ failures: readonly string[] }>('installer/bundle-download-failed', {
  kind: 'environment',
  title: ({ failures }) => `Cannot download:${listed(failures)}`,
  state: () => 'No bundle was written. What was downloaded is kept in the cache.',
  remedy: () =>
    'Run the command again to resume. For a private image or a rate limit, log in with docker login. If a digest differs from its pin and you know why, delete it from rackwright.lock.',
});

export const releaseUnknown = defineFault<{ release: string; why: string }>('installer/release-images-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ release, why }) => `The images of Talos ${release} are not known: ${why}`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'Check the version. With internet access, rackwright bundle create reads them from the source of that release and records them in rackwright.lock and in the bundle.',
});

export const notAirGapped = defineFault<{ file: string; address: string }>('installer/not-air-gapped', {
  kind: 'operator',
  exitCode: 4,
  title: ({ file }) => `${file} does not set airGap, so the machines would not use a bundle`,
  state: () => 'Nothing was started.',
  remedy: ({ address }) =>
    `Add \`airGap: { address: ${address} }\`. On a running cluster, apply it with rackwright upgrade --only config --bundle FILE.`,
});

export const addressNotLocal = defineFault<{ address: string }>('installer/bundle-address-not-local', {
  kind: 'operator',
  exitCode: 4,
  title: ({ address }) => `This computer does not have airGap.address ${address}, where the machines look for bundles`,
  state: () => 'Nothing was started.',
  remedy: ({ address }) => `Add ${address} to the interface on the rack's network.`,
});

export const registryFull = defineFault<{ machine: string; why: string }>('installer/rack-registry-full', {
  kind: 'operator',
  exitCode: 3,
  title: ({ machine, why }) => `The registry on ${machine} refuses the new content: ${why}`,
  state: () => 'It still serves its previous content. It shares its disk with etcd.',
  remedy: () =>
    'Free space on its EPHEMERAL partition, for example with rackwright bundle prune, and run the command again.',
});

export const registryUnreachable = defineFault<{ unread: readonly string[] }>('installer/rack-registry-unreachable', {
  kind: 'environment',
  title: ({ unread }) => `Cannot read the registry on every control plane:${listed(unread)}`,
  state: () => 'The content of the registries was not changed.',
  remedy: () =>
    'Check the rackwright-registry pods in kube-system. If airGap is new in the rack file, run rackwright upgrade --only config --bundle FILE first.',
});

export const bundleRequired = defineFault<{ why: string }>('installer/bundle-required', {
  kind: 'operator',
  exitCode: 3,
  title: ({ why }) => `This operation needs a bundle: ${why}`,
  state: () => 'No disk was written and no node was cordoned.',
  remedy: () => 'Pass the current bundle with --bundle. If it was created with --since, also pass its base.',
});
