import { buildGo } from '../build-go.ts';

/** The path of kwok, which plays the kubelets of a cluster. By the module file of Flux, so that Kubernetes' client is compiled once for both. */
export const buildKwok = (): Promise<string> => buildGo('flux-controllers', { program: 'sigs.k8s.io/kwok/cmd/kwok' });
