import { defineFault } from '../../../core/fault.ts';
import { minorNumber } from '../talos/release/talos-age.ts';

/** The version that a component on a machine reports. */
export interface RunningPart {
  readonly name: string;
  /** Such as `v1.34.1`. */
  readonly version: string;
}

export interface RunningVersions {
  readonly apiServers: readonly RunningPart[];
  readonly kubelets: readonly RunningPart[];
}

/** How many minor versions a kubelet may lag its API servers (Kubernetes version skew policy, since 1.28). */
const kubeletsBehind = 3;

const leftOut = defineFault<{ name: string; from: string; to: string; way: readonly string[] }>(
  'agent/kubernetes-path',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, from, to }) =>
      `The API server on ${name} runs Kubernetes ${from}; upgrading to ${to} would skip a minor version`,
    state: () => 'No machine was changed.',
    remedy: ({ way }) =>
      `Kubernetes is upgraded one minor version at a time: ${way.join(', then ')}. Set kubernetes.version in the rack file to the latest ${way[0]} first.`,
  },
);

const goesBack = defineFault<{ name: string; from: string; to: string }>('agent/kubernetes-downgrade', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, from, to }) => `The API server on ${name} runs Kubernetes ${from}, and ${to} is older`,
  state: () => 'No machine was changed: an older version may be unable to read what the newer one has stored.',
  remedy: ({ from }) => `Set kubernetes.version in the rack file to ${from} or newer.`,
});

/**
 * Faults: `agent/kubernetes-path` if a minor version is skipped, `agent/kubernetes-downgrade` for a minor downgrade.
 */
export function ensureKubernetesPath(apiServers: readonly RunningPart[], to: string): void {
  const wanted = minorNumber(to);
  for (const { name, version: from } of apiServers) {
    const runs = minorNumber(from);
    if (runs > wanted) throw goesBack({ name, from, to });
    const way = Array.from({ length: wanted - runs }, (_, step) => `v1.${runs + step + 1}.x`);
    if (way.length > 1) throw leftOut({ name, from, to, way });
  }
}

/**
 * Returns why the version skew policy forbids this version of a component on this machine, or `undefined` if it is
 * allowed.
 */
export function skewAgainst(
  { part, on, to }: { readonly part: string; readonly on: string; readonly to: string },
  { apiServers, kubelets }: RunningVersions,
): string | undefined {
  const wanted = minorNumber(to);
  const isBad = ({ version }: RunningPart) =>
    part === 'kube-apiserver' ? Math.abs(minorNumber(version) - wanted) > 1 : minorNumber(version) < wanted;
  const server = apiServers.find((one) => (part !== 'kube-apiserver' || one.name !== on) && isBad(one));
  if (server !== undefined) return `the API server on ${server.name} runs ${server.version}`;
  if (part !== 'kube-apiserver') return undefined;
  const newer = kubelets.find(({ version }) => minorNumber(version) > wanted);
  if (newer !== undefined) return `the kubelet on ${newer.name} is newer: ${newer.version}`;
  const old = kubelets.find(({ version }) => minorNumber(version) < wanted - kubeletsBehind);
  return (
    old && `the kubelet on ${old.name} runs ${old.version}, and may lag by at most ${kubeletsBehind} minor versions`
  );
}

const tooFarApart = defineFault<{ part: string; on: string; to: string; reason: string }>('agent/kubernetes-skew', {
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
  const reason = skewAgainst(what, running);
  if (reason !== undefined) throw tooFarApart({ ...what, reason });
}
