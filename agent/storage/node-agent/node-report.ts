import { z } from 'zod';

/** The fields read from the agent's response to `examine` (see `NodeHealth`). */
export const nodeReport = z.object({
  /** Absent with a 0.1.0 agent. */
  system: z.object({ model: z.string().optional(), serial: z.string().optional() }).optional(),
  disks: z.array(
    z.object({
      path: z.string(),
      serial: z.string().optional(),
      wwid: z.string().optional(),
      model: z.string().optional(),
      temperatureCelsius: z.number().optional(),
      troubles: z.array(z.string()),
    }),
  ),
  groups: z.array(z.object({ what: z.string(), troubles: z.array(z.string()) })),
  /** Error counts since boot. */
  memory: z.object({ corrected: z.number(), uncorrected: z.number() }).optional(),
});
export type NodeReport = z.infer<typeof nodeReport>;
