import { z } from 'zod';
import { type SecretText } from '../../values/secret-text.ts';

/** LUKS2 keys for the system partitions. Each one alone unlocks the data in EPHEMERAL. */
export const encryption = z
  .strictObject({
    tpm: z.literal(true).optional().describe('Seal a key in the TPM. Requires Secure Boot.'),
    kms: z
      .string()
      .regex(/^(https|grpc):\/\/[^/@\s]+$/, { error: 'must be a URL such as https://kms.example.com:4050' })
      .optional()
      .describe('Seal a key with this Talos KMS server.'),
    passphrase: z
      .string()
      .regex(/^\$\{[A-Za-z_]\w*\}$/, {
        error: 'must be a variable such as ${DISK_PASSPHRASE}, not the passphrase itself',
      })
      .optional()
      .describe('Variable that holds a passphrase, such as ${DISK_PASSPHRASE}.'),
  })
  .refine((keys) => Object.keys(keys).length > 0, { error: 'must have tpm, kms or passphrase' });

/** Once the rack file is loaded, `filled` is the value of the passphrase variable. */
export type Encryption = z.output<typeof encryption> & { readonly filled?: SecretText };
