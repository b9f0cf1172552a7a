import { longestWay } from '../../core/plan/longest-way.ts';
import type { Plan } from '../../core/plan/step.ts';

/**
 * Minutes that a step takes on common servers, by its id or the first part of it (docs/plans.md has where the figures are from).
 * Reading what is done already takes no time.
 */
const usualMinutes: Readonly<Record<string, number>> = {
  // Firmware of a large server needs 5 to 10 minutes to start again; image and disk take two or three.
  install: 12,
  'bootstrap-etcd': 1,
  'join-etcd': 2,
  health: 2,
  'kubernetes-api': 1,
  nodes: 2,
  fetch: 2,
  // As an install, with a kexec in the place of the firmware.
  pool: 1,
  'wipe-disks': 2,
  upgrade: 4,
  settle: 2,
  'kube-apiserver': 1,
  'kube-controller-manager': 1,
  'kube-scheduler': 1,
  kubelet: 1,
  'flux/controllers': 2,
  'flux/hand-off': 2,
  'cozystack/releases': 25,
};

export function estimatedMinutes(step: string, learned: LearnedMinutes = new Map()): number {
  const kind = step.split('/')[0] ?? '';
  return learned.get(kind) ?? usualMinutes[step] ?? usualMinutes[kind] ?? 0;
}

/** What a kind of step took on this rack before: see rack/memory/learned-minutes.ts. It wins over what is usual. */
export type LearnedMinutes = ReadonlyMap<string, number>;

/** How long a plan takes when steps run together as they may: the longest way through it, in minutes. An estimate. */
export const estimatePlan = (plan: Plan, learned?: LearnedMinutes): number =>
  longestWay(plan, ({ id }) => estimatedMinutes(id, learned));
