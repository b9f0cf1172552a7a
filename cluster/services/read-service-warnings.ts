import { hasEnded } from '../catalog/kubernetes-releases.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digText } from '../kube/kube-object.ts';
import { serviceKinds } from './service-kinds.ts';

/** Warns about each service in the cluster whose version is past its end of life. */
export async function readServiceWarnings(client: Pick<KubeClient, 'list'>, now: Date): Promise<readonly string[]> {
  const installed = await client.list('helm.toolkit.fluxcd.io/v2', 'HelmRelease');
  return installed.flatMap((one) => {
    const kind = serviceKinds.find(({ id }) => `service-${id}` === digText(one, 'spec', 'chartRef', 'name'));
    const { releases = [], legacyDefault } = kind?.values['version'] ?? {};
    const version = digText(one, 'spec', 'values', 'version') ?? legacyDefault;
    const endOfLife = releases.find(({ series }) => series === version)?.endOfLife;
    const { namespace, name } = one.metadata;
    return hasEnded(endOfLife, now)
      ? `${namespace}/${name} runs ${version}, which reached its end of life on ${endOfLife}`
      : [];
  });
}
