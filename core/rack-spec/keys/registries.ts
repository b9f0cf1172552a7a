import { z } from 'zod';
import { hostAccess, incompleteLogin, isLoginComplete } from './host-access.ts';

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

const hostName = z.string().regex(/^([a-z0-9][a-z0-9.-]*|\[[0-9a-f:]+\])(:[1-9]\d*)?$/, {
  error: 'must be a host with an optional port, such as mirror.example.com:5000',
});

const host = z
  .strictObject(hostAccess)
  .refine(isLoginComplete, incompleteLogin)
  .refine((keys) => Object.keys(keys).length > 0, { error: 'must have a login, caFile or both' });

/** Where the machines pull images from. */
export const registries = z.strictObject({
  mirrors: z
    .record(z.string().min(1), mirror)
    .default({})
    .describe('Mirrors by upstream registry, such as docker.io, or * for all others.'),
  hosts: z
    .record(hostName, host)
    .optional()
    .describe('Login and CA by host of a mirror or registry, such as mirror.example.com:5000.'),
});
