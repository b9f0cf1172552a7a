import { z } from 'zod';

/** Secrets that a team shares; see docs/team.md. */
export const sharedSecretsSettings = z.strictObject({
  recipients: z
    .array(z.string().regex(/^age1[02-9ac-hj-np-z]{58,}$/, { error: 'must be an age public key: age1…' }))
    .min(1)
    .describe('age public keys that the cluster secrets and etcd backups are encrypted to.'),
  file: z
    .string()
    .min(1)
    .optional()
    .describe(
      'Encrypted cluster secrets, relative to the rack file, for git. By default they are in the state directory.',
    ),
});
