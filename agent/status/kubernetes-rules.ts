import { isNoResponse, responseOf } from './cluster-facts.ts';
import type { StatusRule } from './status-rule.ts';

/** Status rules for Kubernetes and Flux. */
export const kubernetesRules: readonly StatusRule[] = [
  {
    kind: 'kubernetes-silent',
    part: 'kubernetes',
    severity: 'critical',
    find({ kubernetes, machines }, { rackwright, talosctl }) {
      if (!isNoResponse(kubernetes)) return [];
      const there = machines.find(({ role, talos }) => role === 'controlplane' && responseOf(talos) !== undefined);
      const next = there === undefined ? rackwright('get machines') : talosctl(there.address, 'containers -k');
      const { silence, isExplained } = kubernetes;
      return [{ says: isExplained ? `${silence}.` : `The Kubernetes API is unreachable: ${silence}.`, next }];
    },
  },
  {
    kind: 'node-not-ready',
    part: 'kubernetes',
    severity: 'warning',
    find({ kubernetes, machines }, { kubectl }) {
      // An unreachable machine is already reported, and Kubernetes has nothing to add.
      const silent = new Set(machines.filter(({ talos }) => isNoResponse(talos)).map(({ name }) => name));
      return (responseOf(kubernetes)?.nodes ?? []).flatMap(({ name, problem }) =>
        problem === undefined || silent.has(name)
          ? []
          : [{ says: `${problem}.`, next: kubectl(`describe node ${name}`) }],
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
          says: `Node ${name} is not in the rack file.`,
          next: kubectl(`describe node ${name}`),
        })),
  },
  {
    kind: 'node-cordoned',
    part: 'kubernetes',
    severity: 'warning',
    find: ({ kubernetes }, { kubectl }) =>
      (responseOf(kubernetes)?.nodes ?? [])
        .filter(({ isCordoned }) => isCordoned)
        .map(({ name }) => ({ says: `${name} is cordoned (SchedulingDisabled).`, next: kubectl(`uncordon ${name}`) })),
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
