import { z } from 'zod';

const peer = z.object({
  name: z.string(),
  connection: z.string(),
  role: z.string(),
  isClient: z.boolean(),
  /** This peer is the sync source of this node. */
  isSource: z.boolean(),
  /** The amount of data that this node knows to differ from the peer. */
  outOfSyncKiB: z.number(),
});

/**
 * The state of a resource on one node, read from DRBD itself. LINSTOR has been observed to report a StandAlone
 * connection as Connected.
 */
const drbdResourceState = z.object({
  resource: z.string(),
  role: z.string(),
  /** Intentionally diskless. */
  isClient: z.boolean(),
  isUpToDate: z.boolean(),
  peers: z.array(peer),
});
export type DrbdResourceState = z.infer<typeof drbdResourceState>;

/** The response to `listen` and `link`. */
export const drbdResponse = z.object({
  ends: z.array(drbdResourceState).readonly(),
  obstacles: z.array(z.string()).readonly(),
});
export type DrbdResponse = z.infer<typeof drbdResponse>;
