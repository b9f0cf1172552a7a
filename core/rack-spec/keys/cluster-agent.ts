import { z } from 'zod';
import { parseWindow, windowExample } from '../../values/time-window.ts';
import { imageReference } from './scalars.ts';

/** The agent that runs in the cluster; see docs/cluster-agent.md. */
export const clusterAgentSettings = z.strictObject({
  image: imageReference.describe("Rackwright's OCI image in your registry."),
  level: z
    .enum(['watch', 'manage'])
    .optional()
    .describe('watch (the default): monitor and back up. manage: also upgrade, which needs the Talos role os:admin.'),
  approval: z
    .enum(['manual', 'automatic'])
    .optional()
    .describe("manual (the default): wait until the plan's hash is approved. automatic: run every plan."),
  window: z
    .string()
    .refine((text) => parseWindow(text) !== undefined, { error: `must be a window such as ${windowExample}` })
    .optional()
    .describe('Maintenance window, as for upgrade --window. Without a time zone it is in UTC.'),
  soakMinutes: z.int().min(1).optional().describe('How long a machine must stay healthy before the next one starts.'),
  outage: z
    .string()
    .min(1)
    .optional()
    .describe('Why Kubernetes API downtime is acceptable while the only control plane reboots.'),
});

export type ClusterAgentSettings = z.output<typeof clusterAgentSettings>;
