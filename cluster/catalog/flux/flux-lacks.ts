import type { KubeObject } from '../../kube/kube-object.ts';
import { flux } from './flux.ts';

/** Why the Flux of a manifest could not install a platform. One that does not tell its version is taken for new enough. */
export function fluxLacks(manifest: readonly KubeObject[]): string | undefined {
  for (const { kind, name } of flux.watches) {
    const controller = manifest.find((one) => one.kind === kind && one.metadata.name === name);
    if (controller === undefined) return `it has no ${name}`;
    const version = controller.metadata.labels?.['app.kubernetes.io/version'] ?? '';
    if (/^v2\.[0-7]\./.test(version)) return `it is of Flux ${version}, and not of 2.8 or newer`;
  }
  return undefined;
}
