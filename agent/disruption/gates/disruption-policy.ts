/** Disruptions that the operator has accepted, each with a reason that is recorded in the journal. */
export interface DisruptionPolicy {
  /**
   * `--offline-volumes`: the reason for accepting that volumes whose only replica is on a machine are offline while it
   * is down.
   */
  readonly offlineBecause: string | undefined;
  /** `--outage`: the reason for accepting Kubernetes API downtime while the only control plane is down. */
  readonly outageBecause: string | undefined;
}

/** The policy when neither `--offline-volumes` nor `--outage` is given. */
export const strictDisruptionPolicy: DisruptionPolicy = { offlineBecause: undefined, outageBecause: undefined };
