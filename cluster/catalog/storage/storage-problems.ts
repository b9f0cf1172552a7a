import { defaultPool } from '../../../core/rack-spec/keys/storage.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Component } from '../component.ts';
import { platformFacts } from '../platform-facts.ts';
import type { PlatformProblem } from '../select-components.ts';

/** Lists why the pools of a rack file could not provide volumes with these components. */
export function storageProblems(spec: RackSpec, components: readonly Component[]): readonly PlatformProblem[] {
  const { pools, has } = platformFacts(spec, components);
  const { driver, replicas = 0 } = spec.storage ?? {};
  const problems: PlatformProblem[] = [];
  const refuse = (path: string, message: string) => problems.push({ path: path.split('.'), message });
  for (const { name, nodes } of pools.filter((pool) => pool.nodes < replicas))
    refuse('storage.replicas', `exceeds the number of machines with pool ${name}; allowed: at most ${nodes}`);
  if (has('linstor') && pools.length > 0 && pools.every(({ name }) => name !== defaultPool))
    refuse('platform', `stores its volumes in pool ${defaultPool}, which no machine has; allowed: a pool of that name`);
  if (has('node-agent') && spec.nodeAgent === undefined)
    refuse('platform.with', 'node-agent has no image; allowed: an image under nodeAgent');
  if (driver !== 'local' || spec.platform === undefined) return problems;
  if (has('linstor'))
    refuse('storage.driver', 'local leaves no pool for LINSTOR; allowed: linstor under platform.without');
  for (const id of new Set(pools.map(({ kind }) => (kind === 'zfs' ? 'local-zfs' : 'local-lvm'))))
    if (!has(id)) refuse('storage.driver', `local needs a volume provisioner; allowed: ${id} under platform.with`);
  return problems;
}
