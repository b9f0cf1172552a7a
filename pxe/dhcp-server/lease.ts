/**
 * - `offered`: offered to a client, which may still choose another server. Not persisted.
 * - `bound`: in use by the client until `until`.
 * - `released`: released by the client, which gets it again unless another client needs it.
 * - `conflict`: in use by a host without a lease. Not offered before `until`.
 */
export type LeaseState = 'offered' | 'bound' | 'released' | 'conflict';

export interface Lease {
  /**
   * The client's MAC address, such as `52:54:00:12:34:56`. Option 61 is not used, because firmware, iPXE and Talos each
   * send a different identifier and one machine would take several leases.
   */
  readonly client: string;
  readonly address: number;
  readonly state: LeaseState;
  /** Expiry in milliseconds since 1970. Wall-clock time, because leases outlive the process. */
  readonly until: number;
}
