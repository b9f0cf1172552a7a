import { criticalPathLength } from '../../core/plan/critical-path.ts';
import type { Plan } from '../../core/plan/step.ts';

/**
 * Typical step durations in minutes, by step id or its first segment; docs/plans.md gives the sources. Steps that are
 * already done take no time.
 */
const typicalMinutes: Readonly<Record<string, number>> = {
  // The firmware of a large server takes 5 to 10 minutes to reboot. The image pull and disk write take two or three.
  install: 12,
  'bootstrap-etcd': 1,
  'join-etcd': 2,
  health: 2,
  'kubernetes-api': 1,
  nodes: 2,
  fetch: 2,
  pool: 1,
  'wipe-disks': 2,
  // Like an install, with kexec instead of the firmware.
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

export function estimatedMinutes(step: string, learned: MeasuredMinutes = new Map()): number {
  const kind = step.split('/')[0] ?? '';
  return learned.get(kind) ?? typicalMinutes[step] ?? typicalMinutes[kind] ?? 0;
}

/**
 * Measured durations by kind of step on this rack, which override the typical ones; see rack/memory/step-durations.ts.
 */
export type MeasuredMinutes = ReadonlyMap<string, number>;

/** Estimates the duration of a plan in minutes, as its critical path. */
export const estimatePlan = (plan: Plan, learned?: MeasuredMinutes): number =>
  criticalPathLength(plan, ({ id }) => estimatedMinutes(id, learned));
