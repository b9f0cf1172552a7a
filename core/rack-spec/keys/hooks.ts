import { z } from 'zod';
import { dnsLabel } from './scalars.ts';

const httpUrl = z.string().regex(/^https?:\/\/[^\s@]+$/, { error: 'must be a URL such as https://ops.example/may-i' });

/** An external program or URL that is called before or after machines are changed; see docs/hooks.md. */
export const hook = z
  .strictObject({
    name: dnsLabel.describe('Name shown in plans. Override the hook with --override hook-NAME=REASON.'),
    when: z
      .enum(['before-run', 'before-machine', 'after-machine', 'after-run'])
      .describe('When to call the hook: before or after the run, or each machine that it changes.'),
    program: z
      .array(z.string().min(1))
      .min(1)
      .optional()
      .describe('Program and arguments, run in the directory of the rack file.'),
    url: httpUrl.optional().describe('URL to POST to, instead of running a program.'),
    minutes: z.number().positive().default(10).describe('How many minutes the hook may report that it is not ready.'),
  })
  .refine(({ program, url }) => (program === undefined) !== (url === undefined), {
    error: 'must have either program or url',
  });

export type Hook = z.output<typeof hook>;

/** Settings of `rackwright agent`; see docs/agent.md. */
export const agentSettings = z.strictObject({
  webhook: httpUrl.describe('URL that receives a POST when a problem starts and when it is resolved.'),
});

/** Alertmanager silences for the disruption that a run causes on purpose. */
export const alertSettings = z.strictObject({
  alertmanager: httpUrl.describe('URL of Alertmanager or a service compatible with its API v2.'),
  matchers: z
    .record(z.string().min(1), z.string())
    .refine((labels) => Object.keys(labels).length > 0, {
      error: 'must name at least one label, otherwise all alerts would be silenced',
    })
    .describe('Label matchers. Alerts that match all of them are silenced while machines are changed.'),
});
