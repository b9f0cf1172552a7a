import { activeRunOf, isNoResponse, isTimeout, type NodeFacts, responseOf } from './cluster-facts.ts';
import { type NextCommands, retryWithLongerTimeout } from './next-commands.ts';
import { aboutMachine, type StatusProblem, type StatusRule } from './status-rule.ts';

/** Status rules for Kubernetes and Flux. */
export const kubernetesRules: readonly StatusRule[] = [
  {
    kind: 'kubernetes-silent',
    part: 'kubernetes',
    severity: 'critical',
    find({ kubernetes, machines }, commands) {
      if (!isNoResponse(kubernetes)) return [];
      if (isTimeout(kubernetes)) {
        if (kubernetes.isExplained) return [{ severity: 'warning', isUnknown: true, says: `${kubernetes.silence}.` }];
        const message = `The Kubernetes API ${kubernetes.silence}: the state of nodes, Flux and storage is unknown.`;
        return [{ severity: 'warning', isUnknown: true, says: message, next: retryWithLongerTimeout(commands) }];
      }
      const { rackwright, talosctl } = commands;
      const there = machines.find(({ role, talos }) => role === 'controlplane' && responseOf(talos) !== undefined);
      const next = there === undefined ? rackwright('get machines') : talosctl(there.address, 'containers -k');
      const { silence, isExplained } = kubernetes;
      return [
        { isUnknown: true, says: isExplained ? `${silence}.` : `The Kubernetes API is unreachable: ${silence}.`, next },
      ];
    },
  },
  {
    kind: 'node-not-ready',
    part: 'kubernetes',
    severity: 'warning',
    find({ kubernetes, machines }, { kubectl }) {
      // An unreachable machine is already reported, and Kubernetes has nothing to add.
      const unreachable = new Set(machines.filter(({ talos }) => isNoResponse(talos)).map(({ name }) => name));
      return (responseOf(kubernetes)?.nodes ?? []).flatMap(({ name, problem }) =>
        problem === undefined || unreachable.has(name)
          ? []
          : [{ ...aboutMachine(name), says: `${problem}.`, next: kubectl(`describe node ${name}`) }],
      );
    },
  },
  {
    kind: 'node-missing',
    part: 'kubernetes',
    severity: 'warning',
    find({ kubernetes, machines }, { talosctl }) {
      const nodes = responseOf(kubernetes)?.nodes;
      if (nodes === undefined) return [];
      return machines
        .filter(
          ({ name, talos }) => responseOf(talos)?.stage === 'running' && !nodes.some((node) => node.name === name),
        )
        .map(({ name, address }) => ({
          ...aboutMachine(name),
          says: `${name} is running, but is not registered as a Kubernetes node.`,
          next: talosctl(address, 'logs kubelet'),
        }));
    },
  },
  {
    kind: 'node-unknown',
    part: 'kubernetes',
    severity: 'warning',
    find: ({ kubernetes, machines }, { kubectl }) =>
      (responseOf(kubernetes)?.nodes ?? [])
        .filter((node) => !machines.some(({ name }) => name === node.name))
        .map(({ name }) => ({
          ...aboutMachine(name),
          says: `Node ${name} is not in the rack file.`,
          next: kubectl(`describe node ${name}`),
        })),
  },
  {
    kind: 'node-cordoned',
    part: 'kubernetes',
    severity: 'warning',
    find: (facts, next) =>
      (responseOf(facts.kubernetes)?.nodes ?? [])
        .filter(({ isCordoned }) => isCordoned)
        .map((node) => ({ ...aboutMachine(node.name), ...explainCordon(node, activeRunOf(facts), next) })),
  },
  {
    kind: 'flux-absent',
    part: 'flux',
    severity: 'warning',
    find({ kubernetes }, { rackwright }) {
      const flux = responseOf(kubernetes)?.flux;
      if (flux?.kind !== 'absent') return [];
      return [
        { says: `The cluster has not been handed off to Flux: ${flux.reason}.`, next: rackwright('up', '--dry-run') },
      ];
    },
  },
  {
    kind: 'flux-failed',
    part: 'flux',
    severity: 'warning',
    find({ kubernetes }, { kubectl }) {
      const flux = responseOf(kubernetes)?.flux;
      if (flux?.kind !== 'failed') return [];
      const next = kubectl('-n flux-system get gitrepositories,ocirepositories,kustomizations');
      return [{ says: `Flux reconciliation failed: ${flux.reason}.`, next }];
    },
  },
];

/** Suggests `kubectl uncordon` only if no operation has made the cordon or may depend on it. */
function explainCordon(
  { name, isCordonedByRackwright, upgradeFailure }: NodeFacts,
  run: string | undefined,
  { rackwright, kubectl }: NextCommands,
): StatusProblem {
  if (upgradeFailure !== undefined)
    return {
      says: `${name} is cordoned because its upgrade failed: ${upgradeFailure}.`,
      next: rackwright(`describe machine ${name}`),
    };
  if (isCordonedByRackwright === true) {
    return run === undefined
      ? {
          says: `${name} was cordoned by an operation that did not finish. Run the same command again to resume it.`,
          next: rackwright('journal show'),
        }
      : { severity: 'notice', says: `${name} is cordoned by the running operation (${run}).` };
  }
  const message = `${name} is cordoned (SchedulingDisabled).`;
  return run === undefined ? { says: message, next: kubectl(`uncordon ${name}`) } : { says: message };
}
