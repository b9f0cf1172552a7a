import type { KubeObject } from '../../../cluster/index.ts';
import { ownersOf, type Pod, podName } from './pod.ts';

interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

/** The fields of a PodDisruptionBudget that the drain reads. */
export interface PodDisruptionBudget extends KubeObject {
  readonly spec?: {
    readonly selector?: {
      readonly matchLabels?: Readonly<Record<string, string>>;
      readonly matchExpressions?: readonly Requirement[];
    };
  };
  readonly status?: {
    readonly disruptionsAllowed?: number;
    readonly expectedPods?: number;
    readonly currentHealthy?: number;
    readonly desiredHealthy?: number;
    readonly conditions?: readonly { readonly type: string; readonly lastTransitionTime?: string }[];
  };
}

/**
 * Whether the PodDisruptionBudget selects this pod. In policy/v1, an empty selector matches every pod in the namespace
 * and a missing selector matches none.
 */
export function selectsPod({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean {
  const { selector } = spec ?? {};
  if (selector === undefined || (metadata.namespace ?? 'default') !== (pod.metadata.namespace ?? 'default'))
    return false;
  const labels = (pod.metadata as { readonly labels?: Readonly<Record<string, string>> }).labels ?? {};
  const matches = ({ key, operator, values = [] }: Requirement) => {
    const value = labels[key];
    if (operator === 'Exists') return value !== undefined;
    if (operator === 'DoesNotExist') return value === undefined;
    const isOneOf = value !== undefined && values.includes(value);
    return operator === 'In' ? isOneOf : !isOneOf;
  };
  return (
    Object.entries(selector.matchLabels ?? {}).every(([key, value]) => labels[key] === value) &&
    (selector.matchExpressions ?? []).every(matches)
  );
}

/** Returns the PodDisruptionBudgets that currently block the eviction of this pod. */
export const blockingBudgets = (budgets: readonly PodDisruptionBudget[], pod: Pod): readonly PodDisruptionBudget[] =>
  budgets.filter((budget) => selectsPod(budget, pod) && (budget.status?.disruptionsAllowed ?? 0) === 0);

/**
 * Describes a blocked eviction: the pod, its owner, the PodDisruptionBudget, since when it blocks, and its pod counts.
 */
export function describeBlockedEviction(budget: PodDisruptionBudget, pod: Pod): string {
  const { currentHealthy, desiredHealthy, conditions = [] } = budget.status ?? {};
  const [owner] = ownersOf(pod);
  const ownerText = owner === undefined ? '' : ` (${owner.kind} ${owner.name})`;
  const at = conditions.find(({ type }) => type === 'DisruptionAllowed')?.lastTransitionTime;
  const since = at === undefined ? '' : ` since ${at}`;
  const numbers =
    currentHealthy === undefined || desiredHealthy === undefined
      ? ''
      : ` (${currentHealthy} healthy, ${desiredHealthy} required)`;
  return `cannot evict pod ${podName(pod)}${ownerText}: PodDisruptionBudget ${podName(budget)} allows 0 disruptions${since}${numbers}`;
}
