import { digList, type KubeObject } from '../kube/kube-object.ts';

/**
 * Kustomize patches that neutralize the `flux-system` folder which `flux bootstrap` commits. Applied, it would start
 * a second set of controllers beside the host-network pod, and take the privileged label off their Namespace.
 */
const bootstrapPatches = [
  {
    target: { labelSelector: 'app.kubernetes.io/instance=flux-system,app.kubernetes.io/part-of=flux' },
    patch: JSON.stringify({ $patch: 'delete', apiVersion: 'v1', kind: 'Any', metadata: { name: 'any' } }),
  },
  // The folder also holds the root Kustomization. Merging it keeps these patches, which replacing it would remove.
  {
    target: { group: 'kustomize.toolkit.fluxcd.io', kind: 'Kustomization', name: 'flux-system' },
    patch: JSON.stringify({
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      metadata: { name: 'flux-system', annotations: { 'kustomize.toolkit.fluxcd.io/ssa': 'merge' } },
    }),
  },
];

/** The root Kustomization, made to ignore the Flux controllers that a repository may contain. */
export const ignoringBootstrap = (kustomization: KubeObject): KubeObject => ({
  ...kustomization,
  spec: { ...(kustomization['spec'] as object), patches: bootstrapPatches },
});

/** Whether a live Kustomization has applied Flux's own objects. Ignoring them from then on would prune them. */
export const hasAppliedFlux = (kustomization: KubeObject | undefined): boolean =>
  digList(kustomization, 'status', 'inventory', 'entries').some((entry) =>
    /^(flux-system_.*_apps_Deployment|_flux-system__Namespace|_.*\.fluxcd\.io_.*_CustomResourceDefinition)$/.test(
      String((entry as { id?: unknown }).id),
    ),
  );
