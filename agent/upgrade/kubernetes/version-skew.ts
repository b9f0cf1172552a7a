import { defineFault } from '../../../core/fault.ts';
import { minorNumber } from '../talos/release/talos-version.ts';

/** The version that a component on a machine reports. */
export interface RunningComponent {
  readonly name: string;
  /** Such as `v1.34.1`. */
  readonly version: string;
}

export interface RunningVersions {
  readonly apiServers: readonly RunningComponent[];
  readonly kubelets: readonly RunningComponent[];
}

/** How many minor versions a kubelet may lag its API servers (Kubernetes version skew policy, since 1.28). */
const maxKubeletSkew = 3;

const minorSkipped = defineFault<{ name: string; from: string; to: string; way: readonly string[] }>(
  'agent/kubernetes-path',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, from, to }) =>
      `The API server on ${name} runs Kubernetes ${from}; upgrading to ${to} would skip a minor version`,
    state: () => 'No machine was changed.',
    remedy: ({ way: path }) =>
      `Kubernetes is upgraded one minor version at a time: ${path.join(', then ')}. Set kubernetes.version in the rack file to the latest ${path[0]} first.`,
  },
);

const minorDowngrade = defineFault<{ name: string; from: string; to: string }>('agent/kubernetes-downgrade', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, from, to }) => `The API server on ${name} runs Kubernetes ${from}, and ${to} is older`,
  state: () => 'No machine was changed: an older version may be unable to read what the newer one has stored.',
  remedy: ({ from }) => `Set kubernetes.version in the rack file to ${from} or newer.`,
});

/**
 * Faults: `agent/kubernetes-path` if a minor version is skipped, `agent/kubernetes-downgrade` for a minor downgrade.
 */
export function ensureKubernetesPath(apiServers: readonly RunningComponent[], to: string): void {
  const wanted = minorNumber(to);
  for (const { name, version: from } of apiServers) {
    const runs = minorNumber(from);
    if (runs > wanted) throw minorDowngrade({ name, from, to });
    const path = Array.from({ length: wanted - runs }, (_, step) => `v1.${runs + step + 1}.x`);
    if (path.length > 1) throw minorSkipped({ name, from, to, way: path });
  }
}

/**
 * Returns why the version skew policy forbids this version of a component on this machine, or `undefined` if it is
 * allowed.
 */
export function skewViolation(
  { part, on, to }: { readonly part: string; readonly on: string; readonly to: string },
  { apiServers, kubelets }: RunningVersions,
): string | undefined {
  const wanted = minorNumber(to);
  const isBad = ({ version }: RunningComponent) =>
    part === 'kube-apiserver' ? Math.abs(minorNumber(version) - wanted) > 1 : minorNumber(version) < wanted;
  const server = apiServers.find((one) => (part !== 'kube-apiserver' || one.name !== on) && isBad(one));
  if (server !== undefined) return `the API server on ${server.name} runs ${server.version}`;
  if (part !== 'kube-apiserver') return undefined;
  const newer = kubelets.find(({ version }) => minorNumber(version) > wanted);
  if (newer !== undefined) return `the kubelet on ${newer.name} is newer: ${newer.version}`;
  const old = kubelets.find(({ version }) => minorNumber(version) < wanted - maxKubeletSkew);
  return (
    old && `the kubelet on ${old.name} runs ${old.version}, and may lag by at most ${maxKubeletSkew} minor versions`
  );
}

const skewViolated = defineFault<{ part: string; on: string; to: string; reason: string }>('agent/kubernetes-skew', {
  kind: 'operator',
  exitCode: 3,
  title: ({ part, on, to, reason }) =>
    `Upgrading ${part} on ${on} to ${to} would violate the version skew policy: ${reason}`,
  state: ({ on }) => `${on} was not changed.`,
  remedy: () =>
    'Upgrade all machines to the intermediate version first: set kubernetes.version in the rack file to it, and run rackwright upgrade --only kubernetes without --machine.',
});

/** Throws `agent/kubernetes-skew` for a version skew that waiting cannot resolve. */
export function ensureSkew(
  what: { readonly part: string; readonly on: string; readonly to: string },
  running: RunningVersions,
): void {
  const reason = skewViolation(what, running);
  if (reason !== undefined) throw skewViolated({ ...what, reason });
}
