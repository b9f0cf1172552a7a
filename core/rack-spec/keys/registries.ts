import { z } from 'zod';

const mirror = z.strictObject({
  endpoints: z
    .array(
      z.string().regex(/^https?:\/\/[^/@\s]+(\/\S*)?$/, {
        error: 'must start with https:// or http:// and contain no password',
      }),
    )
    .min(1)
    .describe('Mirror endpoints, tried in this order.'),
  overridePath: z.boolean().optional().describe('Use the endpoint path as given instead of appending /v2.'),
  fallback: z.boolean().default(true).describe('Fall back to the upstream registry if no mirror has the image.'),
});

/** Where the machines pull images from. */
export const registries = z.strictObject({
  mirrors: z
    .record(z.string().min(1), mirror)
    .describe('Mirrors by upstream registry, such as docker.io, or * for all others.'),
});
