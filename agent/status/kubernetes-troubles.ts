import { isSilent, told } from './cluster-facts.ts';
import type { TroubleKind } from './trouble-kind.ts';

/** Status rules for Kubernetes and Flux. */
export const kubernetesTroubles: readonly TroubleKind[] = [
  {
    kind: 'kubernetes-silent',
    part: 'kubernetes',
    severity: 'critical',
    find({ kubernetes, machines }, { rackwright, talosctl }) {
      if (!isSilent(kubernetes)) return [];
      const there = machines.find(({ role, talos }) => role === 'controlplane' && told(talos) !== undefined);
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
      const silent = new Set(machines.filter(({ talos }) => isSilent(talos)).map(({ name }) => name));
      return (told(kubernetes)?.nodes ?? []).flatMap(({ name, problem }) =>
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
      const nodes = told(kubernetes)?.nodes;
      if (nodes === undefined) return [];
      return machines
        .filter(({ name, talos }) => told(talos)?.stage === 'running' && !nodes.some((node) => node.name === name))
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
      (told(kubernetes)?.nodes ?? [])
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
      (told(kubernetes)?.nodes ?? [])
        .filter(({ isCordoned }) => isCordoned)
        .map(({ name }) => ({ says: `${name} is cordoned (SchedulingDisabled).`, next: kubectl(`uncordon ${name}`) })),
  },
  {
    kind: 'flux-absent',
    part: 'flux',
    severity: 'warning',
    find({ kubernetes }, { rackwright }) {
      const flux = told(kubernetes)?.flux;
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
      const flux = told(kubernetes)?.flux;
      if (flux?.kind !== 'failed') return [];
      const next = kubectl('-n flux-system get gitrepositories,ocirepositories,kustomizations');
      return [{ says: `Flux reconciliation failed: ${flux.reason}.`, next }];
    },
  },
];
