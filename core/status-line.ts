/**
 * How much a line of `rackwright status` matters, the worst first. `critical`: something stands still, or data are at risk.
 * `warning`: the cluster works, and a person has to act. `notice`: good to know. `ok`: all is well with this part.
 */
export const severities = ['critical', 'warning', 'notice', 'ok'] as const;
export type Severity = (typeof severities)[number];

/** The parts of a cluster, in the order in which one stands on the other. */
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

/** One line of `rackwright status`: a stable shape, which `-o json` prints. */
export interface StatusLine {
  readonly severity: Severity;
  readonly part: ClusterPart;
  /** The kind of trouble, such as `etcd-majority-lost`, or `summary`: for scripts, never changed once shipped. */
  readonly kind: string;
  /** One sentence. */
  readonly says: string;
  /** The command line that goes on from here; absent where there is nothing to do. */
  readonly next?: string;
}
