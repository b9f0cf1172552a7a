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
const drbdEnd = z.object({
  resource: z.string(),
  role: z.string(),
  /** Intentionally diskless. */
  isClient: z.boolean(),
  isUpToDate: z.boolean(),
  peers: z.array(peer),
});
export type DrbdEnd = z.infer<typeof drbdEnd>;

/** The response to `listen` and `link`. */
export const endsAnswer = z.object({ ends: z.array(drbdEnd).readonly(), obstacles: z.array(z.string()).readonly() });
export type EndsAnswer = z.infer<typeof endsAnswer>;
