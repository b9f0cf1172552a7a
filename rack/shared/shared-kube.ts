import { Fault } from '../../core/fault.ts';
import type { Clock, Files, Random } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isKubeconfigOf } from '../../talos/index.ts';
import type { AccessFiles } from '../access/access-files.ts';
import { noKeys, type UseKube } from '../access/cluster-access.ts';
import { KubeClients } from '../access/kube-clients.ts';
import { temporaryKubeconfig } from '../access/temporary-kubeconfig.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';

export interface SharedKubeOptions {
  readonly spec: Pick<RackSpec, 'name' | 'network' | 'machines'>;
  readonly secrets: ClusterSecrets;
  readonly accessFiles?: Pick<AccessFiles, 'kubeconfig'>;
}

/**
 * Connects to the Kubernetes API that stores the shared state. The kubeconfig next to the rack file is used only if it
 * belongs to this cluster, so that the state of two clusters is never merged. If it is missing or no longer accepted,
 * one is issued from the secrets.
 */
export function sharedKube(
  { spec, secrets, accessFiles }: SharedKubeOptions,
  ports: { readonly files: Pick<Files, 'readText'>; readonly clock: Clock; readonly random: Random },
): UseKube {
  const [stored, issued] = [new KubeClients(), new KubeClients()];
  const issue = temporaryKubeconfig(spec, secrets, ports);
  let checked: { readonly text: string; isUsable: boolean } | undefined;
  return async (use) => {
    const text = accessFiles && (await ports.files.readText(accessFiles.kubeconfig));
    const authority = (await secrets.certificates())?.kubernetesCa.crt;
    if (text !== undefined && checked?.text !== text)
      checked = { text, isUsable: authority === undefined || isKubeconfigOf(text, authority) };
    const file = text === undefined ? undefined : checked;
    if (file?.isUsable === true) {
      try {
        return await use(stored.get(file.text));
      } catch (thrown) {
        if (authority === undefined || !(thrown instanceof Fault) || thrown.code !== 'kube/forbidden') throw thrown;
        file.isUsable = false;
      }
    }
    const temporary = await issue();
    if (temporary === undefined) throw noKeys({ path: secrets.path });
    return use(issued.get(temporary));
  };
}
