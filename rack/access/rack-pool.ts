import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type HostPort, TalosPool } from '../../talos/index.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';

/** The endpoint in the talosconfig of a pod. It is a Service for the control planes, and only cluster DNS knows it. */
const talosService = 'talos.default';

/**
 * Creates the Talos connection pool of a rack. A machine of the rack file that cannot be dialled is reached through the
 * control planes, or through the endpoints of the talosconfig in use, such as a load balancer.
 */
export function rackPool(
  { machines }: Pick<RackSpec, 'machines'>,
  secrets: Pick<ClusterSecrets, 'login'>,
  {
    maxIdle,
    canProxy = () => true,
  }: { readonly maxIdle?: number; readonly canProxy?: (machine: string) => boolean } = {},
): TalosPool {
  const names = new Map(machines.map(({ address, name }) => [address, name]));
  const controlPlanes: readonly HostPort[] = machines
    .filter(({ role }) => role === 'controlplane')
    .map(({ address }) => ({ address }));
  const isOther = ({ address, port = 50_000 }: HostPort) =>
    address !== talosService && (port !== 50_000 || !names.has(address));
  return new TalosPool(maxIdle, (address) =>
    names.has(address) && canProxy(names.get(address) ?? '')
      ? [...(secrets.login()?.endpoints.filter(isOther) ?? []), ...controlPlanes]
      : [],
  );
}
