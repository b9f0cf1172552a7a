import type { Memory } from '../../core/plan/step.ts';
import { type ConfigChange, configValueKey } from '../../talos/index.ts';

/** The last config sent to a machine, as a digest of each value, keyed by path. */
export interface SentConfig {
  readonly values: Memory;
  /**
   * Digests of the previous values that differed, in case the config never arrived. An empty string means no previous
   * value.
   */
  readonly replaced: Memory;
}

/** Whether a running value was changed outside Rackwright. `now` holds the digests of the running config. */
export function isChangedElsewhere(
  change: Pick<ConfigChange, 'document' | 'path'>,
  now: Memory,
  { values, replaced }: SentConfig,
): boolean {
  const place = configValueKey(change);
  const runs = now[place] ?? '';
  return runs !== (values[place] ?? '') && runs !== replaced[place];
}
