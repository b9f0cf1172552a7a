import { createHash } from 'node:crypto';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import { plural } from '../../../core/values/plural.ts';

/** What a person approves. */
export interface PlanSummary {
  readonly planHash: string;
  readonly changes: readonly string[];
  readonly machines: number;
}

const shownChanges = 50;
const shownNames = 5;

export const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 12);

/**
 * Summarizes the plans of an upgrade. The hash covers the desired state, and which value changes on which machine. It
 * does not cover the order of the machines, which depends on the etcd leader.
 */
export function summarizePlans(desiredState: string, plans: readonly PlanView[]): PlanSummary {
  const all = plans.flatMap(({ machines }) =>
    machines.flatMap(({ name, changes = [] }) => changes.map((change) => ({ name, ...change }))),
  );
  const byChange = Map.groupBy(all, ({ path, before = 'unset', after = 'unset' }) =>
    `${path}: ${before} -> ${after}`.slice(0, 500),
  );
  const changes = [...byChange].map(([change, machines]) => {
    const names = machines.map(({ name }) => name).toSorted();
    return `${change} on ${names.length > shownNames ? plural(names.length, 'machine') : names.join(', ')}`;
  });
  const more = changes.length > shownChanges ? [`and ${changes.length - shownChanges} more; see rackwright diff`] : [];
  return {
    planHash: digestOf([desiredState, all.map(({ name, path }) => `${name} ${path}`).toSorted()]),
    changes: [...changes.slice(0, shownChanges), ...more],
    machines: new Set(all.map(({ name }) => name)).size,
  };
}
