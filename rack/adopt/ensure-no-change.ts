import { queryEach } from '../machines/query-each.ts';
import { notReproducible } from './adopt-faults.ts';
import type { Adoption } from './plan-adoption.ts';
import type { WithTalos } from './survey-cluster.ts';

/**
 * Has each machine compare its rendered config with the live one. A dry run has no side effect only in TRY mode. Faults:
 * `rack/config-not-reproducible`, and those of the Talos client.
 */
export async function ensureNoChange(
  { spec, configs }: Pick<Adoption, 'spec' | 'configs'>,
  talos: WithTalos,
): Promise<void> {
  const found = await queryEach(spec.machines, async ({ name, address }) => {
    const config = configs.get(name);
    if (config === undefined) return [];
    const { details } = await talos({ address }, (client) =>
      client.applyConfiguration({ config, mode: 'TRY', dryRun: true }),
    );
    return changedKeys(details).map((key) => `${name}: ${key}, according to Talos' dry run`);
  });
  const problems = found.flat();
  if (problems.length > 0) throw notReproducible({ problems });
}

/** Lists the keys in the diff of a dry run. Its values are left out, because they may be secret. */
export function changedKeys(details: string): string[] {
  if (/^Config diff:\s+No changes\./m.test(details)) return [];
  const keys = [...details.matchAll(/^[-+][ -]*([a-zA-Z][\w./-]*):(?: |$)/gm)].flatMap(([, key]) => key ?? []);
  return keys.length === 0 ? ['a value in a list or a file'] : [...new Set(keys)];
}
