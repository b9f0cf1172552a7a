import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { isContractAtLeast, type TalosContract } from '../../talos/document/talos-contract.ts';

interface Accepted {
  /** The difference is at or below one of these paths. */
  readonly paths: readonly string[];
  readonly since?: TalosContract;
  readonly until?: TalosContract;
  readonly only?: MachineSpec['role'];
  readonly why: string;
}

/** The intended differences between our configs and those that Talos generates from the same secrets. */
const accepted: readonly Accepted[] = [
  {
    paths: ['HostnameConfig'],
    since: 'v1.12',
    why: 'The rack file sets the hostname; the generator derives it automatically.',
  },
  {
    paths: ['LinkConfig/enp1s0'],
    since: 'v1.12',
    why: 'The rack file sets a static address; the generator uses DHCP.',
  },
  {
    paths: ['TimeSyncConfig'],
    since: 'v1.12',
    why: 'An offline rack must boot without time sync; the generator relies on a public NTP server.',
  },
  {
    paths: ['Layer2VIPConfig/10.0.0.10'],
    since: 'v1.12',
    only: 'controlplane',
    why: 'The rack file has a VIP for the Kubernetes API; the generator configures none.',
  },
  {
    paths: ['main.machine.network', 'main.machine.time'],
    until: 'v1.11',
    why: 'Hostname, address, VIP and time sync as above; in 1.11 they are sections of the main document.',
  },
  {
    paths: ['main.machine.network'],
    since: 'v1.12',
    until: 'v1.12',
    why: 'The generator leaves an empty section, which has no effect.',
  },
  {
    paths: ['main.cluster.discovery'],
    until: 'v1.13',
    why: 'Discovery is a public service; the rack file lists the members.',
  },
  { paths: ['DiscoveryServiceConfig/default'], since: 'v1.14', why: 'Same as above, as a document.' },
  {
    paths: ['main.machine.certSANs'],
    why: 'The machine is reached at its rack file address, even before it has reported its own.',
  },
  {
    paths: ['main.machine.install.diskSelector', 'main.machine.install.image'],
    until: 'v1.13',
    why: 'The approved disk by its own identifier, and the release from the rack file; the generator was given neither.',
  },
  { paths: ['UnattendedInstallConfig'], since: 'v1.14', why: 'Same as above, as a document.' },
  {
    paths: ['main.machine.kubelet.nodeIP'],
    until: 'v1.13',
    why: 'The node IP is the rack file address, never the VIP.',
  },
  { paths: ['KubeNodeConfig'], since: 'v1.14', why: 'Same as above, as a document.' },
  {
    paths: ['main.cluster.etcd.subnet'],
    only: 'controlplane',
    why: 'The same for etcd, which still listens on all addresses.',
  },
  {
    paths: ['TCPProbeConfig/own-api'],
    since: 'v1.13',
    why: 'Without a gateway, Talos is ready only when a probe passes; the generator relies on DHCP for a gateway.',
  },
  {
    paths: ['main.cluster.apiServer.certSANs'],
    until: 'v1.13',
    only: 'controlplane',
    why: 'The API server is also reached at each control plane address, and at 127.0.0.1 through KubePrism.',
  },
  {
    paths: ['KubeAPIServerConfig.certExtraSANs'],
    since: 'v1.14',
    only: 'controlplane',
    why: 'Same as above, as a document.',
  },
  { paths: ['main.cluster.network.cni'], until: 'v1.13', why: 'Sets the default explicitly.' },
  {
    paths: ['main.cluster.allowSchedulingOnControlPlanes'],
    until: 'v1.13',
    only: 'controlplane',
    why: 'Sets the default explicitly.',
  },
];

export const acceptedDifferences = (contract: TalosContract, role: MachineSpec['role']): readonly string[] =>
  accepted
    .filter(
      ({ since = 'v1.11', until = 'v1.14', only = role }) =>
        isContractAtLeast(contract, since) && isContractAtLeast(until, contract) && only === role,
    )
    .flatMap(({ paths }) => paths);
