import { z } from 'zod';

/** What is read of the agent's answer to `examine` (node-agent/health/examine-node.ts). */
export const nodeReport = z.object({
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
  /** Errors since the machine was started. */
  memory: z.object({ corrected: z.number(), uncorrected: z.number() }).optional(),
});
export type NodeReport = z.infer<typeof nodeReport>;
