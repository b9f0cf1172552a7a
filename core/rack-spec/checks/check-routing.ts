import { subnetOf } from '../rack-network.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import type { ReportIssue } from './report-issue.ts';

/** Checks that the Kubernetes API has an address, and that every control plane can hold the VIP. */
export function checkEndpoint(spec: RackFileSpec, refuse: ReportIssue): void {
  const { vip, endpoint, gateway, subnets = [] } = spec.network;
  if (subnets.length > 0 && gateway === undefined)
    refuse(['network', 'gateway'], 'is missing, so machines in network.subnet could not reach network.subnets');
  if (vip === undefined) {
    if (endpoint === undefined)
      refuse(
        ['network', 'vip'],
        'is missing; allowed: a VIP, network.endpoint for a DNS name or load balancer, or both',
      );
    return;
  }
  const controlPlanes = [
    ...spec.machines.filter((entry) => (entry.role ?? classOf(spec, entry)?.role) === 'controlplane'),
    ...Object.entries(spec.classes ?? {}).flatMap(([name, { role, addresses }]) =>
      role === 'controlplane' && addresses !== undefined
        ? { name: `class ${name}`, address: addresses.split('-')[0]?.trim() ?? '' }
        : [],
    ),
  ];
  const away = controlPlanes.find(({ address }) => subnetOf(spec, address) !== subnetOf(spec, vip));
  if (away !== undefined)
    refuse(
      ['network', 'vip'],
      `cannot move across a router to ${away.name}; allowed: all control planes in its subnet, or network.endpoint instead`,
    );
}

/** Checks that a dual-stack cluster has both IPv6 subnets, in sizes that Talos accepts, and IPv6 node addresses. */
export function checkDualStack({ cluster, machines }: RackFileSpec, refuse: ReportIssue): void {
  if (cluster.podSubnet6 === undefined && cluster.serviceSubnet6 === undefined) return;
  const longestForPods = 64 - Math.ceil(Math.log2(Math.max(machines.length, 1)));
  for (const [key, shortest, longest] of [
    ['podSubnet6', 48, longestForPods],
    ['serviceSubnet6', 108, 124],
  ] as const) {
    const length = Number(cluster[key]?.split('/')[1]);
    if (cluster[key] === undefined)
      refuse(['cluster', key], 'is missing; a dual-stack cluster needs both IPv6 subnets');
    else if (length < shortest || length > longest)
      refuse(['cluster', key], `is too ${length < shortest ? 'large' : 'small'}; allowed: /${shortest} to /${longest}`);
  }
  for (const [at, { address6 }] of machines.entries())
    if (address6 === undefined) refuse(['machines', at, 'address6'], 'is missing; a dual-stack cluster needs it');
}
