import { loginOf } from './keys/host-access.ts';
import { subnetsOf } from './rack-network.ts';
import type { RackSpec } from './rack-spec.ts';

/** The proxy environment of Talos and Flux, if the rack has a proxy. Cluster traffic never uses it. */
export function proxyVariables(spec: RackSpec): Record<'http_proxy' | 'https_proxy' | 'no_proxy', string> | undefined {
  const { egress, cluster, network } = spec;
  if (egress?.proxy === undefined) return undefined;
  const login = loginOf(egress);
  const userInfo =
    login === undefined ? '' : `${encodeURIComponent(login.username)}:${encodeURIComponent(login.password)}@`;
  const proxy = egress.proxy.replace('://', () => `://${userInfo}`);
  const direct = [
    'localhost',
    '127.0.0.0/8',
    '.svc',
    `.${cluster.dnsDomain}`,
    // Flux's controllers call each other by names with a trailing dot, which Go matches literally.
    `.${cluster.dnsDomain}.`,
    ...subnetsOf(spec).map(({ subnet }) => subnet),
    ...(cluster.kubeletSubnets ?? []),
    ...(cluster.etcdSubnets ?? []),
    cluster.podSubnet,
    cluster.serviceSubnet,
    cluster.podSubnet6,
    cluster.serviceSubnet6,
    URL.parse(network.endpoint ?? '')?.hostname.replaceAll(/[[\]]/g, ''),
    ...(egress.noProxy ?? []),
  ].filter((one) => one !== undefined);
  return { http_proxy: proxy, https_proxy: proxy, no_proxy: [...new Set(direct)].join() };
}
