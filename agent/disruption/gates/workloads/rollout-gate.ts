import { digList, digText, type KubeObject } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';

/** helm-controller keeps `Ready` at `Unknown` while an action of Helm runs. One that has failed is `False`, and no reason to keep a machine. */
const isRollingOut = (release: KubeObject): boolean =>
  digList(release, 'status', 'conditions').some(
    (one) =>
      digText(one, 'type') === 'Ready' &&
      digText(one, 'status') === 'Unknown' &&
      digText(one, 'reason') === 'Progressing',
  );

/** Helm takes a release whose pods are evicted under it for one that has failed, and Flux rolls that back. */
export const rolloutGate = (kube: UseKube): Gate => ({
  id: 'rollout',
  title: 'Flux is not in the middle of a Helm release',
  hint: 'It ends by the timeout of that release at the latest: kubectl get helmreleases -A.',
  check: (_found, signal) =>
    kube(async (client) => {
      const releases = await client.list('helm.toolkit.fluxcd.io/v2', 'HelmRelease', undefined, signal);
      const names = releases.filter(isRollingOut).map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`);
      return names.length === 0 ? pass : wait(`Flux is rolling out ${names.join(', ')}`);
    }),
});
