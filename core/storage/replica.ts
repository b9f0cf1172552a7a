/** One node's part of a resource, with what that node itself says of the others. */
export interface Replica {
  readonly resource: string;
  readonly node: string;
  readonly flags: readonly string[];
  /** It holds no data, by intention: a client or a tie-breaker. */
  readonly isDiskless: boolean;
  /** Without DRBD nobody copies it. */
  readonly hasDrbd: boolean;
  /** DRBD would let nobody write here, as on a copy that has lost its majority; it may call itself `UpToDate` all the same. */
  readonly isUnusable?: boolean;
  /** Of its devices: 1000 of `/dev/drbd1000`. */
  readonly minors: readonly number[];
  /** As its users see it. */
  readonly sizeBytes?: number | undefined;
  /** `Connected`, or another word, by the name of the peer. */
  readonly connections: Readonly<Record<string, string>>;
  readonly volumes: readonly ReplicaVolume[];
}

export interface ReplicaVolume {
  readonly number: number;
  readonly pool?: string | undefined;
  /** What it takes of that. */
  readonly allocatedBytes?: number | undefined;
  readonly diskState?: string;
  /** `Established`, or another word, by the name of the peer. */
  readonly replication: Readonly<Record<string, string>>;
}
