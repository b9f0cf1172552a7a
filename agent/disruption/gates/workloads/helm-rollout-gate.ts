import { digList, digText, type KubeObject } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';

/**
 * helm-controller keeps `Ready` at `Unknown` while a Helm action runs. A failed release is `False` and does not block a
 * drain.
 */
const isRollingOut = (release: KubeObject): boolean =>
  digList(release, 'status', 'conditions').some(
    (one) =>
      digText(one, 'type') === 'Ready' &&
      digText(one, 'status') === 'Unknown' &&
      digText(one, 'reason') === 'Progressing',
  );

/**
 * Requires that no HelmRelease is being rolled out. Helm treats a release whose pods are evicted as failed, and Flux
 * then rolls it back.
 */
export const helmRolloutGate = (kube: UseKube): Gate => ({
  id: 'rollout',
  title: 'No HelmRelease rollout is in progress',
  hint: 'The rollout ends at the latest when the release times out. Run kubectl get helmreleases -A to follow it.',
  check: (_found, signal) =>
    kube(async (client) => {
      const releases = await client.list('helm.toolkit.fluxcd.io/v2', 'HelmRelease', undefined, signal);
      const names = releases.filter(isRollingOut).map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`);
      return names.length === 0 ? pass : wait(`HelmRelease rollout in progress: ${names.join(', ')}`);
    }),
});
