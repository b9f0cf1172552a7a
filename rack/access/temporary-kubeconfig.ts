import type { Clock, Random } from '../../core/ports.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import { createAdminKubeconfig } from '../../talos/index.ts';
import { trustingBoth } from '../memory/secrets/ca-rotation.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';

/** Returns a kubeconfig that exists only in memory, or `undefined` if there is none. */
export type TemporaryKubeconfig = () => Promise<string | undefined>;

const validHours = 24;
const reissueAfter = minutes(60);

/** Issues admin kubeconfigs from the secrets. One is reused until it is an hour old or the Kubernetes CA changes. */
export function temporaryKubeconfig(
  { name, network }: Pick<RackSpec, 'name' | 'network'>,
  secrets: Pick<ClusterSecrets, 'read' | 'rotation'>,
  ports: { readonly clock: Clock; readonly random: Random },
): TemporaryKubeconfig {
  let last: { readonly authority: string; readonly at: number; readonly text: Promise<string> } | undefined;
  return async () => {
    const opened = await secrets.read();
    if (opened === undefined) return undefined;
    const signing = trustingBoth(opened, await secrets.rotation());
    const authority = signing.kubernetesCa.crt;
    const at = ports.clock.now().getTime();
    if (last?.authority !== authority || at < last.at || at - last.at >= reissueAfter) {
      const request = { cluster: name, endpoint: apiEndpoint({ network }), hours: validHours };
      last = { authority, at, text: createAdminKubeconfig(signing, request, ports) };
    }
    return last.text;
  };
}
