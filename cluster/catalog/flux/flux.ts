import { fluxNamespace } from '../../flux/flux-objects.ts';
import type { Component } from '../component.ts';

const version = 'v2.9.4';

/**
 * Flux applies all other components, so it is not a layer and cannot be selected. `up` applies the manifest that the
 * rack file names.
 */
export const flux = {
  id: 'flux',
  title: 'Flux CD',
  purpose: 'installs and reconciles all other components',
  license: 'Apache-2.0',
  kubernetes: { min: '1.33' },
  note: '`up` applies the file set in `flux.manifest` (Flux 2.8 or newer). It cannot be removed.',
  manifest: {
    url: `https://github.com/fluxcd/flux2/releases/download/${version}/install.yaml`,
    version,
    digest: '9eb86c5f9d606b2ac2cfe71223ab2f23faa2d59ccb21df4e08e5610e54d535f8',
  },
  namespace: { name: fluxNamespace, privileged: true },
  watches: ['source', 'kustomize', 'helm'].map((name) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    name: `${name}-controller`,
    namespace: fluxNamespace,
  })),
  images: [
    'ghcr.io/fluxcd/helm-controller:v1.6.3',
    'ghcr.io/fluxcd/kustomize-controller:v1.9.4',
    'ghcr.io/fluxcd/notification-controller:v1.9.3',
    'ghcr.io/fluxcd/source-controller:v1.9.4',
  ],
  isRetained: true,
} satisfies Component;
