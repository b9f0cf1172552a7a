/** The state of one machine, as the agent last read it. A value that could not be read is `undefined`. */
export interface NodeState {
  readonly name: string;
  readonly role: string;
  /** The Talos API responds. */
  readonly isReachable: boolean;
  readonly talosVersion?: string | undefined;
  readonly isReady?: boolean | undefined;
  readonly isCordoned?: boolean | undefined;
  readonly hasFailedUpgrade?: boolean | undefined;
  readonly isLocked?: boolean | undefined;
}

/** What the agent exports as gauges. All of it is read from the cluster, so it survives a restart. */
export interface RackState {
  readonly nodes: readonly NodeState[];
  readonly isOperationRunning: boolean;
  readonly isPaused: boolean;
}
