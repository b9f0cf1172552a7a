import { resolve } from 'node:path';
import { defineFault } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/** The rack file's `secrets`, with an absolute path. */
export interface SharedSecrets {
  readonly recipients: readonly string[];
  readonly path?: string;
}

export const sharedSecretsOf = ({ secrets }: Pick<RackSpec, 'secrets'>, directory: string): SharedSecrets | undefined =>
  secrets && {
    recipients: secrets.recipients,
    ...(secrets.file === undefined ? {} : { path: resolve(directory, secrets.file) }),
  };

const notARecipient = defineFault<{ own: string }>('rack/not-a-recipient', {
  kind: 'operator',
  exitCode: 4,
  title: ({ own }) => `Your age public key ${own} is not in secrets.recipients`,
  state: () => 'Nothing was encrypted: this computer could not have read it.',
  remedy: () => 'Add it to the rack file. To remove your own key, have another recipient run rackwright secrets rekey.',
});

/** Whom to encrypt the secrets to: the rack file's recipients, or else the first identity. Fault `rack/not-a-recipient`. */
export async function recipientsFor(
  identities: readonly string[],
  shared: Pick<SharedSecrets, 'recipients'> | undefined,
): Promise<readonly string[]> {
  const { ageRecipientOf } = await import('../../../talos/keys/secrets/encrypt-secrets.ts');
  const own = await Promise.all(identities.map(ageRecipientOf));
  if (shared === undefined) return own.slice(0, 1);
  if (!own.some((one) => shared.recipients.includes(one))) throw notARecipient({ own: own[0] ?? '' });
  return shared.recipients;
}
