import { defineFault } from '../../../../core/fault.ts';
import {
  minorOf,
  supportedKubernetesMinors,
  supportedTalosMinors,
} from '../../../../core/rack-spec/supported-versions.ts';
import { minorNumber } from './talos-age.ts';

/** What is looked at on a machine before it gets another release. */
export interface ReleaseFacts {
  /** The Talos that it runs, and the one that it gets. */
  readonly from: string;
  readonly to: string;
  /** Of its kubelet. */
  readonly kubernetes: string;
  readonly extensions: readonly string[];
  /** Those that it gets; absent where its installer does not tell. */
  readonly nextExtensions?: readonly string[] | undefined;
  /** The extensions without which it could not read what is on its disks. */
  readonly inUse?: readonly string[];
  /** The kernel modules that the config that it uses has Talos load. */
  readonly modules: readonly string[];
  /** kube-proxy balances by IPVS. */
  readonly usesIpvs: boolean;
}

interface ReleaseNeed {
  readonly id: string;
  /** What is missing and what brings it, in words; `undefined` when nothing is. */
  readonly missing: (facts: ReleaseFacts) => string | undefined;
}

/** What has to be so before the first machine boots a release: it would come up broken, and look upgraded. */
export const releaseNeeds: readonly ReleaseNeed[] = [
  {
    // A Talos refuses the whole config when it names a Kubernetes that it does not run.
    id: 'kubernetes-version',
    missing({ to, kubernetes }) {
      const minor = supportedTalosMinors.find((one) => one === minorOf(to));
      if (minor === undefined) return undefined;
      const [oldest, newest] = supportedKubernetesMinors[minor];
      const runs = minorNumber(kubernetes);
      if (runs >= oldest && runs <= newest) return undefined;
      return `runs Kubernetes ${kubernetes}, and Talos ${to} takes v1.${oldest} to v1.${newest}: change that first`;
    },
  },
  {
    // They follow from the pools and the platform, and go when those leave the rack file.
    id: 'storage-extensions',
    missing({ extensions, nextExtensions = extensions, inUse = [] }) {
      const lost = inUse.find((one) => extensions.includes(one) && !nextExtensions.includes(one));
      return (
        lost && `keeps data by ${lost}, which its next Talos would lack: name siderolabs/${lost} in talos.schematic`
      );
    },
  },
  {
    // Up to v1.14.4 nothing is loaded on demand (release notes of v1.14.5).
    id: 'drbd-transport',
    missing: ({ to, extensions, inUse = [], modules }) =>
      /^v1\.14\.[0-4]($|-)/.test(to) &&
      [...extensions, ...inUse].includes('drbd') &&
      !modules.includes('drbd_transport_tcp')
        ? `uses DRBD, which would reach no other machine: take Talos v1.14.5 or later, or bring a patch first that names drbd_transport_tcp`
        : undefined,
  },
  {
    // No longer built into the kernel (release notes of v1.15).
    id: 'ipvs',
    missing: ({ to, usesIpvs, modules }) =>
      minorNumber(to) >= 15 && usesIpvs && !modules.includes('ip_vs')
        ? 'has a kube-proxy that needs IPVS, of which Talos v1.15 loads nothing by itself: bring a patch first that names ip_vs and its schedulers'
        : undefined,
  },
];

/** What people outside of the rack have to do for a release, by its minor. */
const releaseNews: Readonly<Record<number, string>> = {
  14: 'From Talos v1.14 on, etcd answers /health and /metrics on port 2383 and no longer on 2379: whoever scrapes it has to follow, and a firewall to let him.',
};

/** The news of a release that a machine has not run yet. */
export const newsOf = ({ from, to }: Pick<ReleaseFacts, 'from' | 'to'>): string | undefined =>
  minorNumber(to) > minorNumber(from) ? releaseNews[minorNumber(to)] : undefined;

export const releaseNotReady = defineFault<{ missing: readonly string[]; to: string }>('agent/release-not-ready', {
  kind: 'operator',
  exitCode: 3,
  title: ({ missing, to }) => `The machines are not ready for Talos ${to}: ${missing.join('; ')}`,
  state: () => 'Nothing was changed on any machine.',
  remedy: () =>
    'Put talos.version back, bring what is named (rackwright upgrade), then change talos.version and run the same command again.',
});
