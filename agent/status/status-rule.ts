import type { ClusterPart, Severity, StatusLine } from '../../core/status-line.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import type { NextCommands } from './next-commands.ts';

/** One problem found in a cluster. */
export interface StatusProblem extends Omit<StatusLine, 'severity' | 'part' | 'kind'> {
  /** Replaces the rule's severity, where the evidence does not support it. */
  readonly severity?: StatusRule['severity'];
}

/** The fields of a problem that is about one machine. */
export const aboutMachine = (name: string): Pick<StatusProblem, 'subject' | 'machines'> => ({
  subject: name,
  machines: [name],
});

/** One status rule: a kind of problem, its severity, and how to detect it from the facts. */
export interface StatusRule {
  readonly kind: string;
  readonly part: ClusterPart;
  readonly severity: Exclude<Severity, 'ok'>;
  readonly find: (facts: ClusterFacts, next: NextCommands) => readonly StatusProblem[];
}
