import type { Clock, Random } from '../../core/ports.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import { createAdminKubeconfig, type TalosLogin } from '../../talos/index.ts';
import { trustingBoth } from '../memory/secrets/ca-rotation.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import { queryAny } from './query-any.ts';
import { rackPool } from './rack-pool.ts';
import { hasRole, rolesFor } from './require-role.ts';

/** Returns a kubeconfig that exists only in memory, or `undefined` if there is none. */
export type TemporaryKubeconfig = () => Promise<string | undefined>;

const validHours = 24;
const reissueAfter = minutes(60);

/**
 * Issues admin kubeconfigs from the secrets, or has a control plane issue them if an os:admin talosconfig is used. One
 * is reused until it is an hour old or the Kubernetes CA changes.
 */
export function temporaryKubeconfig(
  spec: Pick<RackSpec, 'name' | 'network' | 'machines'>,
  secrets: Pick<ClusterSecrets, 'read' | 'rotation' | 'keys' | 'login'>,
  ports: { readonly clock: Clock; readonly random: Random },
): TemporaryKubeconfig {
  const { name, network } = spec;
  let last: { readonly authority: string; readonly at: number; readonly text: Promise<string> } | undefined;
  const reuse = (authority: string, issue: () => Promise<string>) => {
    const at = ports.clock.now().getTime();
    if (last?.authority !== authority || at < last.at || at - last.at >= reissueAfter) {
      const text = issue();
      last = { authority, at, text };
      text.catch(() => {
        if (last?.text === text) last = undefined;
      });
    }
    return last.text;
  };
  return async () => {
    await secrets.keys();
    const login = secrets.login();
    if (login !== undefined)
      return hasRole(login, rolesFor.admin) ? reuse('', () => fetchKubeconfig(spec, login)) : undefined;
    const opened = await secrets.read();
    if (opened === undefined) return undefined;
    const signing = trustingBoth(opened, await secrets.rotation());
    const request = { cluster: name, endpoint: apiEndpoint({ network }), hours: validHours };
    return reuse(signing.kubernetesCa.crt, () => createAdminKubeconfig(signing, request, ports));
  };
}

async function fetchKubeconfig(spec: Pick<RackSpec, 'machines'>, login: TalosLogin): Promise<string> {
  const pool = rackPool(spec, { login: () => login });
  const clients = spec.machines
    .filter(({ role }) => role === 'controlplane')
    .map(({ address }) => pool.connect({ address, keys: login.keys }));
  return queryAny(clients, (client) => client.kubeconfig()).finally(() => {
    for (const client of clients) client.close();
    pool.close();
  });
}
