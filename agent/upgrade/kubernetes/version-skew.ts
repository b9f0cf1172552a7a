import { defineFault } from '../../../core/fault.ts';
import { minorNumber } from '../talos/release/talos-age.ts';

/** What a machine says itself that it runs. */
export interface RunningPart {
  readonly name: string;
  /** Such as `v1.34.1`. */
  readonly version: string;
}

export interface RunningVersions {
  readonly apiServers: readonly RunningPart[];
  readonly kubelets: readonly RunningPart[];
}

/** How many minors a kubelet may be behind its API servers (version skew policy of Kubernetes, since 1.28). */
const kubeletsBehind = 3;

const leftOut = defineFault<{ name: string; from: string; to: string; way: readonly string[] }>(
  'agent/kubernetes-path',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, from, to }) =>
      `The API server of ${name} runs Kubernetes ${from}, and ${to} is not one step from there`,
    state: () => 'Nothing was changed on any machine.',
    remedy: ({ way }) =>
      `Kubernetes goes one minor release after the other: ${way.join(', then ')}. Set kubernetes.version in the rack file to the newest ${way[0]} first.`,
  },
);

const goesBack = defineFault<{ name: string; from: string; to: string }>('agent/kubernetes-downgrade', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, from, to }) => `The API server of ${name} runs Kubernetes ${from}, and ${to} is older`,
  state: () => 'Nothing was changed on any machine: an older release may not read what the newer one has stored.',
  remedy: ({ from }) => `Set kubernetes.version in the rack file to ${from} or newer.`,
});

/** Faults `agent/kubernetes-path`: a minor was left out, and `agent/kubernetes-downgrade`: the way leads back over one. */
export function ensureKubernetesPath(apiServers: readonly RunningPart[], to: string): void {
  const wanted = minorNumber(to);
  for (const { name, version: from } of apiServers) {
    const runs = minorNumber(from);
    if (runs > wanted) throw goesBack({ name, from, to });
    const way = Array.from({ length: wanted - runs }, (_, step) => `v1.${runs + step + 1}.x`);
    if (way.length > 1) throw leftOut({ name, from, to, way });
  }
}

/** Why a part may not run in this version on this machine now, in words; `undefined` when Kubernetes allows it. */
export function skewAgainst(
  { part, on, to }: { readonly part: string; readonly on: string; readonly to: string },
  { apiServers, kubelets }: RunningVersions,
): string | undefined {
  const wanted = minorNumber(to);
  const isBad = ({ version }: RunningPart) =>
    part === 'kube-apiserver' ? Math.abs(minorNumber(version) - wanted) > 1 : minorNumber(version) < wanted;
  const server = apiServers.find((one) => (part !== 'kube-apiserver' || one.name !== on) && isBad(one));
  if (server !== undefined) return `the API server of ${server.name} runs ${server.version}`;
  if (part !== 'kube-apiserver') return undefined;
  const newer = kubelets.find(({ version }) => minorNumber(version) > wanted);
  if (newer !== undefined) return `the kubelet of ${newer.name} is newer: ${newer.version}`;
  const old = kubelets.find(({ version }) => minorNumber(version) < wanted - kubeletsBehind);
  return old && `the kubelet of ${old.name} runs ${old.version}, and may be ${kubeletsBehind} minors behind at most`;
}

const tooFarApart = defineFault<{ part: string; on: string; to: string; reason: string }>('agent/kubernetes-skew', {
  kind: 'operator',
  exitCode: 3,
  title: ({ part, on, to, reason }) => `${part} of ${on} may not run ${to} now: ${reason}`,
  state: ({ on }) => `${on} runs as before.`,
  remedy: () =>
    'Bring all machines to the release in between first: set kubernetes.version in the rack file to it, and run rackwright upgrade --only kubernetes without --machine.',
});

/** Fault `agent/kubernetes-skew`, where one part may not follow however long it waits. */
export function ensureSkew(
  what: { readonly part: string; readonly on: string; readonly to: string },
  running: RunningVersions,
): void {
  const reason = skewAgainst(what, running);
  if (reason !== undefined) throw tooFarApart({ ...what, reason });
}
