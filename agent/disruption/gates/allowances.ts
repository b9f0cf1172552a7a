/** What the operator lets happen although it hurts somebody, each with his reason: the journal keeps it. */
export interface Allowances {
  /** Why volumes may be offline that have their only copy on a machine, while it is down. */
  readonly offlineBecause: string | undefined;
  /** Why Kubernetes may answer nobody while the only control plane is down. */
  readonly outageBecause: string | undefined;
}

/** The policy when neither `--offline-volumes` nor `--outage` is given. */
export const noAllowances: Allowances = { offlineBecause: undefined, outageBecause: undefined };
