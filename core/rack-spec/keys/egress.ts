import { z } from 'zod';
import { hostAccess, incompleteLogin, isLoginComplete } from './host-access.ts';

/** How Talos and Flux reach hosts outside the cluster. */
export const egress = z
  .strictObject({
    proxy: z
      .string()
      .refine((text) => /^https?:\/\/[^/@\s?#]+\/?$/.test(text) && URL.canParse(text), {
        error: 'must be a URL such as http://proxy.example.com:3128; give a login with username and password',
      })
      .optional()
      .describe('Proxy for HTTP and HTTPS.'),
    noProxy: z
      .array(z.string().regex(/^[\w.:*[\]/-]+$/, { error: 'must be one domain, address or CIDR range' }))
      .optional()
      .describe('Domains, addresses and CIDR ranges to reach directly, besides those of the cluster.'),
    ...hostAccess,
  })
  .refine(isLoginComplete, incompleteLogin)
  .refine(({ proxy, caFile }) => (proxy ?? caFile) !== undefined, { error: 'must have proxy, caFile or both' })
  .refine(({ proxy, noProxy, username }) => proxy !== undefined || (noProxy ?? username) === undefined, {
    error: 'must have proxy if it has noProxy or a login',
  });
