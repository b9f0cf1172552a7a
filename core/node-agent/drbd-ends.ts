import { z } from 'zod';

const peer = z.object({
  name: z.string(),
  connection: z.string(),
  role: z.string(),
  isClient: z.boolean(),
  /** This node is being filled from it. */
  isSource: z.boolean(),
  /** What this node knows to differ between the two. */
  outOfSyncKiB: z.number(),
});

/** One node's end of a volume, as DRBD itself tells it: LINSTOR was seen to call a link connected that was StandAlone. */
const drbdEnd = z.object({
  resource: z.string(),
  role: z.string(),
  /** It has no data, by intention. */
  isClient: z.boolean(),
  isUpToDate: z.boolean(),
  peers: z.array(peer),
});
export type DrbdEnd = z.infer<typeof drbdEnd>;

/** What the agent answers to `listen` and `link`. */
export const endsAnswer = z.object({ ends: z.array(drbdEnd).readonly(), obstacles: z.array(z.string()).readonly() });
export type EndsAnswer = z.infer<typeof endsAnswer>;
