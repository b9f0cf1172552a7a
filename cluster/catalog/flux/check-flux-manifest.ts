import type { KubeObject } from '../../kube/kube-object.ts';
import { flux } from './flux.ts';

/**
 * Explains why the Flux in a manifest cannot install a platform. A manifest without a version label is assumed to be
 * recent enough.
 */
export function fluxManifestProblem(manifest: readonly KubeObject[]): string | undefined {
  for (const { kind, name } of flux.watches) {
    const controller = manifest.find((one) => one.kind === kind && one.metadata.name === name);
    if (controller === undefined) return `it has no ${name}`;
    const version = controller.metadata.labels?.['app.kubernetes.io/version'] ?? '';
    if (/^v2\.[0-7]\./.test(version)) return `it contains Flux ${version}, but 2.8 or newer is required`;
  }
  return undefined;
}
