import { createHmac } from 'node:crypto';
import type { Memory } from '../../core/plan/step.ts';
import { type ConfigChange, readValues } from '../diff/diff-configs.ts';
import type { TalosContract } from '../document/talos-contract.ts';

/**
 * Computes an HMAC of every config value, keyed by its location. With a cluster secret as `key`, values cannot be
 * guessed from their digests, and digests are stable for the life of the cluster. Throws `talos/config-unreadable`.
 */
export function digestConfig(
  config: string,
  { minor, key }: { readonly minor: TalosContract; readonly key: string },
): Memory {
  const digest = (text: string) => createHmac('sha256', key).update(text).digest('hex').slice(0, 8);
  return Object.fromEntries(
    [...readValues(config, minor).values()].flatMap(({ title, values }) =>
      [...values].map(([path, { text }]) => [configValueKey({ document: title, path }), digest(text)]),
    ),
  );
}

/** Returns the key under which `digestConfig` stores a value. */
export const configValueKey = ({ document, path }: Pick<ConfigChange, 'document' | 'path'>): string =>
  `${document} ${path}`;
