import type { KubeObject } from '../../../cluster/index.ts';
import { ownersOf, type Pod, podName } from './pod.ts';

interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

/** A PodDisruptionBudget, as far as it is read here. */
export interface Budget extends KubeObject {
  readonly spec?: {
    readonly selector?: {
      readonly matchLabels?: Readonly<Record<string, string>>;
      readonly matchExpressions?: readonly Requirement[];
    };
  };
  readonly status?: {
    readonly disruptionsAllowed?: number;
    readonly currentHealthy?: number;
    readonly desiredHealthy?: number;
    readonly conditions?: readonly { readonly type: string; readonly lastTransitionTime?: string }[];
  };
}

/** Whether the budget counts this pod. An empty selector counts all of its namespace, none at all counts nobody (policy/v1). */
export function covers({ metadata, spec }: Budget, pod: Pod): boolean {
  const { selector } = spec ?? {};
  if (selector === undefined || (metadata.namespace ?? 'default') !== (pod.metadata.namespace ?? 'default'))
    return false;
  const labels = (pod.metadata as { readonly labels?: Readonly<Record<string, string>> }).labels ?? {};
  const fits = ({ key, operator, values = [] }: Requirement) => {
    const value = labels[key];
    if (operator === 'Exists') return value !== undefined;
    if (operator === 'DoesNotExist') return value === undefined;
    const isOneOf = value !== undefined && values.includes(value);
    return operator === 'In' ? isOneOf : !isOneOf;
  };
  return (
    Object.entries(selector.matchLabels ?? {}).every(([key, value]) => labels[key] === value) &&
    (selector.matchExpressions ?? []).every(fits)
  );
}

/** The budgets that let this pod not go now. */
export const holding = (budgets: readonly Budget[], pod: Pod): readonly Budget[] =>
  budgets.filter((budget) => covers(budget, pod) && (budget.status?.disruptionsAllowed ?? 0) === 0);

/** Which budget holds a pod, whose it is, since when, and by which numbers. */
export function describeHold(budget: Budget, pod: Pod): string {
  const { currentHealthy, desiredHealthy, conditions = [] } = budget.status ?? {};
  const [owner] = ownersOf(pod);
  const whose = owner === undefined ? '' : ` of ${owner.kind} ${owner.name}`;
  const at = conditions.find(({ type }) => type === 'DisruptionAllowed')?.lastTransitionTime;
  const since = at === undefined ? '' : ` since ${at}`;
  const numbers =
    currentHealthy === undefined || desiredHealthy === undefined
      ? ''
      : `: ${currentHealthy} are healthy, and it wants ${desiredHealthy}`;
  return `the disruption budget ${podName(budget)}${whose} lets ${podName(pod)} not go${since}${numbers}`;
}
