/** A resource on one node, with that node's view of its peers. */
export interface Replica {
  readonly resource: string;
  readonly node: string;
  readonly flags: readonly string[];
  /** Intentionally diskless: a client or a tie-breaker. */
  readonly isDiskless: boolean;
  /** False for a volume that is not replicated. */
  readonly hasDrbd: boolean;
  /** DRBD would refuse writes here, for example after losing quorum. The disk state may still be `UpToDate`. */
  readonly isUnusable?: boolean;
  /** DRBD is Primary here. */
  readonly isPrimary?: boolean;
  /** Primary although Kubernetes has not attached the volume here. Set only by `markStuckPrimaries`. */
  readonly isStuckPrimary?: boolean;
  /** Device minor numbers: 1000 for `/dev/drbd1000`. */
  readonly minors: readonly number[];
  /** The usable size. */
  readonly sizeBytes?: number | undefined;
  /** The connection state by peer name, such as `Connected`. */
  readonly connections: Readonly<Record<string, string>>;
  readonly volumes: readonly ReplicaVolume[];
}

export interface ReplicaVolume {
  readonly number: number;
  readonly pool?: string | undefined;
  /** The space allocated in that pool. */
  readonly allocatedBytes?: number | undefined;
  readonly diskState?: string;
  /** The replication state by peer name, such as `Established`. */
  readonly replication: Readonly<Record<string, string>>;
}
