import { createHmac } from 'node:crypto';
import type { Memory } from '../../core/plan/step.ts';
import { type ConfigChange, readValues } from '../diff/diff-configs.ts';
import type { TalosContract } from '../document/talos-contract.ts';

/**
 * Computes an HMAC of every effective config value, keyed by its location. With a cluster secret as `key`, values cannot be
 * guessed from their digests, and digests are stable for the life of the cluster. `isLiteral` digests the text
 * as written, as in the journals of version 0.1. Throws `talos/config-unreadable`.
 */
export function digestConfig(
  config: string,
  {
    minor,
    key,
    isLiteral = false,
  }: { readonly minor: TalosContract; readonly key: string; readonly isLiteral?: boolean },
): Memory {
  const digest = (text: string) => createHmac('sha256', key).update(text).digest('hex').slice(0, 8);
  return Object.fromEntries(
    [...readValues(config, minor).values()].flatMap(({ title, values }) =>
      [...values].flatMap(([path, { text, effective }]) => {
        const value = isLiteral ? text : effective;
        return value === undefined ? [] : [[configValueKey({ document: title, path }), digest(value)]];
      }),
    ),
  );
}

/** Returns the key under which `digestConfig` stores a value. */
export const configValueKey = ({ document, path }: Pick<ConfigChange, 'document' | 'path'>): string =>
  `${document} ${path}`;
