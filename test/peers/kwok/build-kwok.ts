import { buildGo } from '../build-go.ts';

/**
 * Builds kwok, which simulates the kubelets of a cluster. Uses Flux's module file, so that the Kubernetes client is
 * compiled once for both.
 */
export const buildKwok = (): Promise<string> => buildGo('flux-controllers', { program: 'sigs.k8s.io/kwok/cmd/kwok' });
