/** Holds the shared state of all computers, and the agent if there is one. */
export const rackwrightNamespace = 'rackwright-system';

export const agentName = 'rackwright-agent';
export const agentLabel = ['app.kubernetes.io/name', agentName] as const;
export const agentApiVersion = 'rackwright.dev/v1alpha1';

/** Annotations of the Operation. People set them, and git does not, so Flux never reverts them. */
export const operationAnnotations = {
  /** The hash of the approved plan. */
  approve: 'rackwright.dev/approve',
  /** Any new value retries a failed operation. */
  retry: 'rackwright.dev/retry',
  /** A reason to treat the operation as failed. An etcd restore sets it. */
  suspend: 'rackwright.dev/suspend',
} as const;

export const operationPhases = [
  'UpToDate',
  'AwaitingApproval',
  'Waiting',
  'Running',
  'Blocked',
  'Failed',
  'Watching',
] as const;
