/**
 * Severities of `rackwright status` lines, worst first.
 * - `critical`: something is down or data is at risk.
 * - `warning`: the cluster works, but an operator must act.
 * - `notice`: informational.
 * - `ok`: this part is healthy.
 */
export const severities = ['critical', 'warning', 'notice', 'ok'] as const;
export type Severity = (typeof severities)[number];

/** The parts of a cluster, in dependency order. */
export const clusterParts = [
  'etcd',
  'machines',
  'kubernetes',
  'storage',
  'flux',
  'certificates',
  'backups',
  'journal',
] as const;
export type ClusterPart = (typeof clusterParts)[number];

/** One line of `rackwright status`. A stable format, printed by `-o json`. */
export interface StatusLine {
  readonly severity: Severity;
  readonly part: ClusterPart;
  /** The kind of problem, such as `etcd-majority-lost`, or `summary`. For scripts; released values never change. */
  readonly kind: string;
  /** Distinguishes problems of one kind: the name of a machine, etcd member, certificate or step. */
  readonly subject?: string;
  /** The machines that the problem is about. */
  readonly machines?: readonly string[];
  /** A query failed or timed out, so other problems of this part, or of these machines, may be hidden. */
  readonly isUnknown?: true;
  /** One sentence. */
  readonly says: string;
  /** The command to run next; absent if there is nothing to do. */
  readonly next?: string;
}
