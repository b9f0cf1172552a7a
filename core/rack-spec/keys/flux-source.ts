import { z } from 'zod';
import { dnsLabel } from './scalars.ts';

const path = z.string().default('./').describe('Directory within the source.');
const secret = dnsLabel.optional().describe('Name of a Secret in flux-system with the credentials.');
export const caSecret = dnsLabel
  .optional()
  .describe('Name of a Secret in flux-system whose ca.crt signed the registry certificate.');

/** The source that Flux installs the remaining layers from. */
export const fluxSource = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('OCIRepository'),
    url: z.string().startsWith('oci://', { error: 'must start with oci://' }).describe('oci://…'),
    tag: z.string().min(1).describe('Tag to reconcile.'),
    path,
    insecure: z.boolean().default(false).describe('Use plain HTTP for the registry.'),
    secret,
    caSecret,
    served: z
      .literal(true)
      .optional()
      .describe('`up` serves the platform artifact while it runs. url must be an address and port of this host.'),
  }),
  z.strictObject({
    kind: z.literal('GitRepository'),
    url: z
      .string()
      .regex(/^(https?|ssh):\/\//, { error: 'must start with https://, http:// or ssh://' })
      // The URL is displayed and journalled, so a password belongs in the Secret. Values that are not URLs are reported
      // by the check above.
      .regex(/^((?!(https?|ssh):\/\/)|(ssh:\/\/[^/:@]+@|[a-z]+:\/\/)[^/@]*(\/|$))/, {
        error: 'must not contain a password; put it in the Secret named by secret',
      })
      .describe('https://… or ssh://…, without a password.'),
    branch: z.string().min(1).describe('Branch to reconcile.'),
    path,
    secret,
  }),
]);
