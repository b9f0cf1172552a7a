import { identityMacs, type TalosObservation } from '../../core/machines/machine.ts';
import { dnsName, uuid as uuidKey } from '../../core/rack-spec/keys/scalars.ts';
import type { DiskMatch } from '../../core/rack-spec/rack-spec.ts';
import { parseIpv4Subnet } from '../../core/values/ipv4.ts';
import { uniqueDiskKey } from '../machines/matching/resolve-disk.ts';
import { describeNetwork } from './describe-network.ts';
import { describeTalos, kubernetesVersionOf } from './describe-versions.ts';
import { unanimous } from './most-common.ts';
import type { LiveMachine, Survey, UnreadMachine } from './survey.ts';

/** The values of a rack file, not yet validated. */
export interface RackValues extends Record<string, unknown> {
  readonly machines: readonly ({ readonly name: string } & Record<string, unknown>)[];
}

/** Turns a cluster's name into a DNS label. */
export const rackNameOf = ({ machines: [{ facts }] }: Survey): string =>
  (facts.clusterName ?? '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .slice(0, 63)
    .replaceAll(/^-|-$/g, '') || 'cluster';

/** Returns the rack file of a running cluster, without its patches. */
export function describeRack(survey: Survey, name: string): RackValues {
  const { machines, unread } = survey;
  const { talos, own } = describeTalos(machines);
  const domain = unanimous(machines.map(domainOf));
  const { facts } = machines[0];
  const ipv4 = (subnets: readonly string[]) => subnets.find((one) => parseIpv4Subnet(one) !== undefined);
  return {
    apiVersion: 'rackwright.dev/v1alpha1',
    kind: 'Rack',
    name,
    configBase: 'minimal',
    talos,
    kubernetes: { version: kubernetesVersionOf(machines) },
    network: { ...describeNetwork(survey), domain },
    cluster: {
      cni: facts.components.hasFlannel ? 'flannel' : 'none',
      kubeProxy: facts.components.hasProxy,
      scheduleOnControlPlanes: facts.components.isSchedulable,
      podSubnet: ipv4(facts.podSubnets) ?? '10.244.0.0/16',
      serviceSubnet: ipv4(facts.serviceSubnets) ?? '10.96.0.0/12',
      dnsDomain: facts.dnsDomain === 'cluster.local' ? undefined : facts.dnsDomain,
    },
    machines: [
      ...machines.map((machine) => ({
        name: machine.name,
        role: machine.facts.role,
        address: machine.address,
        ...identityOf(machine),
        disk: systemDiskOf(machine.observation),
        domain: domain === undefined ? domainOf(machine) : undefined,
        network: machine.facts.staticAddresses.includes(machine.address) ? undefined : { dhcp: true },
        talos: own.get(machine.name),
      })),
      ...unread.map(unreadEntry),
    ],
  };
}

const domainOf = ({ name, facts: { hostname } }: LiveMachine): string | undefined =>
  hostname?.startsWith(`${name}.`) ? dnsName.safeParse(hostname.slice(name.length + 1)).data : undefined;

/** Prefers the port that has the machine's address, or one of the bond that has it. */
function identityOf({ address, observation }: LiveMachine): { mac: string } | { uuid: string | undefined } {
  const { links, addresses, uuid } = observation;
  const carrier = links.find(({ name }) =>
    addresses.some(({ link, cidr }) => link === name && cidr.startsWith(`${address}/`)),
  );
  const usable = identityMacs(observation);
  const preferred = [
    ...links.filter(({ name }) => name === carrier?.name || carrier?.bond?.ports.includes(name)),
    ...links.filter(({ isUp }) => isUp),
    ...links,
  ];
  const mac = preferred.find((link) => link.isPhysical && usable.includes(link.mac))?.mac;
  return mac === undefined ? { uuid } : { mac };
}

/** Matches no disk, so that nothing can be installed until the operator has chosen one. */
const unknownDisk: DiskMatch = { serial: 'UNKNOWN' };

function systemDiskOf({ disks, systemDisk }: TalosObservation): DiskMatch {
  const disk = disks.find(({ name }) => name === systemDisk);
  if (disk === undefined) return unknownDisk;
  const key = uniqueDiskKey(disk, disks) ?? 'slot';
  return disk[key] === undefined ? unknownDisk : { [key]: disk[key] };
}

/** Without Kubernetes the UUID is unknown too. A locally administered MAC address then stands in for the identity. */
function unreadEntry({ name, role, addresses: [address = ''], uuid }: UnreadMachine): RackValues['machines'][number] {
  const octets = address.split('.').map((octet) => Number(octet).toString(16).padStart(2, '0'));
  const identity = uuidKey.safeParse(uuid).success ? { uuid } : { mac: ['02', '00', ...octets].join(':') };
  return { name, role, address, ...identity, disk: unknownDisk, unread: true };
}
