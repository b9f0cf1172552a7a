import { isInSubnet } from '../../values/ipv4.ts';
import { registryPortOf } from '../air-gap.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { classOf } from '../resolve-classes.ts';
import type { ReportIssue } from './report-issue.ts';

/** The TCP ports of etcd, Kubernetes and Talos on a control plane. */
const controlPlanePorts = [2379, 2380, 6443, 7445, 10_250, 10_257, 10_259, 50_000, 50_001];

/** Checks that the bundle server and the registry of an air-gapped rack have an address and a port of their own. */
export function checkAirGap(spec: RackFileSpec, refuse: ReportIssue): void {
  const { airGap, network, machines, platform, boot } = spec;
  if (airGap === undefined) return;
  const holder =
    network.vip === airGap.address ? 'the VIP' : machines.find((one) => one.address === airGap.address)?.name;
  if (holder !== undefined)
    refuse(['airGap', 'address'], `is the address of ${holder}; allowed: that of this computer`);
  else if (!isInSubnet(airGap.address, network.subnet))
    refuse(['airGap', 'address'], `is outside network.subnet ${network.subnet}`);
  const isControlPlane = (entry: (typeof machines)[number]) =>
    (entry.role ?? classOf(spec, entry)?.role) === 'controlplane';
  if (network.vip === undefined && !machines.some(isControlPlane))
    refuse(['airGap'], 'needs network.vip or a listed control plane, as the address of the registry for Flux');
  const port = registryPortOf(spec);
  if (port === boot.ports.http) refuse(['airGap', 'port'], `is ${port}, which boot.ports.http uses`);
  if (controlPlanePorts.includes(port)) refuse(['airGap', 'port'], 'is in use on the control planes');
  if (platform?.profile === 'cozystack')
    refuse(['airGap'], 'cannot be used with the cozystack profile, whose installer chooses its images while it runs');
}
