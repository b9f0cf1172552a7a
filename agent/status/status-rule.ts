import type { ClusterPart, Severity } from '../../core/status-line.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import type { NextCommands } from './next-commands.ts';

/** One problem found in a cluster. */
export interface StatusProblem {
  readonly says: string;
  readonly next: string;
}

/** One status rule: a kind of problem, its severity, and how to detect it from the facts. */
export interface StatusRule {
  readonly kind: string;
  readonly part: ClusterPart;
  readonly severity: Exclude<Severity, 'ok'>;
  readonly find: (facts: ClusterFacts, next: NextCommands) => readonly StatusProblem[];
}
