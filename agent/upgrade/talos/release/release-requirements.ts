import { defineFault } from '../../../../core/fault.ts';
import {
  minorOf,
  supportedKubernetesMinors,
  supportedTalosMinors,
} from '../../../../core/rack-spec/supported-versions.ts';
import { minorNumber } from './talos-version.ts';

/** The facts about a machine that are checked before a Talos upgrade. */
export interface ReleaseFacts {
  /** The current and the target Talos version. */
  readonly from: string;
  readonly to: string;
  /** The kubelet version. */
  readonly kubernetes: string;
  readonly extensions: readonly string[];
  /** The extensions of the target image. Absent if they cannot be derived from the installer. */
  readonly nextExtensions?: readonly string[] | undefined;
  /** The extensions that it needs to read the data on its disks. */
  readonly inUse?: readonly string[];
  /** The kernel modules that its running config loads. */
  readonly modules: readonly string[];
  /** kube-proxy runs in IPVS mode. */
  readonly usesIpvs: boolean;
}

interface ReleaseRequirement {
  readonly id: string;
  /** Describes what is missing and how to fix it, or returns `undefined` if the requirement is met. */
  readonly missing: (facts: ReleaseFacts) => string | undefined;
}

/**
 * Requirements that must be met before the first machine boots a new version. Otherwise it would look upgraded but be
 * broken.
 */
export const releaseRequirements: readonly ReleaseRequirement[] = [
  {
    // Talos rejects the whole config if it names an unsupported Kubernetes version.
    id: 'kubernetes-version',
    missing({ to, kubernetes }) {
      const minor = supportedTalosMinors.find((one) => one === minorOf(to));
      if (minor === undefined) return undefined;
      const [oldest, newest] = supportedKubernetesMinors[minor];
      const runs = minorNumber(kubernetes);
      if (runs >= oldest && runs <= newest) return undefined;
      return `runs Kubernetes ${kubernetes}, but Talos ${to} supports v1.${oldest} to v1.${newest}: change the Kubernetes version first`;
    },
  },
  {
    // These extensions are derived from the pools and the platform, and disappear when those are removed from the rack
    // file.
    id: 'storage-extensions',
    missing({ extensions, nextExtensions = extensions, inUse = [] }) {
      const lost = inUse.find((one) => extensions.includes(one) && !nextExtensions.includes(one));
      return lost && `stores data with ${lost}, which the new image lacks: add siderolabs/${lost} to talos.schematic`;
    },
  },
  {
    // Up to v1.14.4, modules are not loaded on demand (Talos v1.14.5 release notes).
    id: 'drbd-transport',
    missing: ({ to, extensions, inUse = [], modules }) =>
      /^v1\.14\.[0-4]($|-)/.test(to) &&
      [...extensions, ...inUse].includes('drbd') &&
      !modules.includes('drbd_transport_tcp')
        ? 'uses DRBD, which could not connect to its peers: use Talos v1.14.5 or later, or first apply a patch that loads drbd_transport_tcp'
        : undefined,
  },
  {
    // IPVS is no longer built into the kernel (Talos v1.15 release notes).
    id: 'ipvs',
    missing: ({ to, usesIpvs, modules }) =>
      minorNumber(to) >= 15 && usesIpvs && !modules.includes('ip_vs')
        ? 'runs kube-proxy in IPVS mode, and Talos v1.15 does not load IPVS automatically: first apply a patch that loads ip_vs and its schedulers'
        : undefined,
  },
];

/** Changes that need action outside the cluster, by Talos minor version. */
const releaseNotices: Readonly<Record<number, string>> = {
  14: 'From Talos v1.14, etcd serves /health and /metrics on port 2383 instead of 2379: update scrape configs and firewall rules.',
};

/** Returns the notice for the target version if the machine is moving to a new minor. */
export const noticeFor = ({ from, to }: Pick<ReleaseFacts, 'from' | 'to'>): string | undefined =>
  minorNumber(to) > minorNumber(from) ? releaseNotices[minorNumber(to)] : undefined;

export const releaseNotReady = defineFault<{ missing: readonly string[]; to: string }>('agent/release-not-ready', {
  kind: 'operator',
  exitCode: 3,
  title: ({ missing, to }) => `The machines are not ready for Talos ${to}: ${missing.join('; ')}`,
  state: () => 'No machine was changed.',
  remedy: () =>
    'Revert talos.version and apply the changes above (rackwright upgrade). Then set talos.version again and run the same command.',
});
