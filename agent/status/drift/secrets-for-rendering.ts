import { defineFault } from '../../../core/fault.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { queryAny } from '../../../rack/access/query-any.ts';
import { requireRole, rolesFor } from '../../../rack/access/require-role.ts';
import type { ClusterSecrets } from '../../../rack/memory/secrets/cluster-secrets.ts';
import { secretsFromConfig, type TalosSecrets } from '../../../talos/index.ts';
import { readConfig } from './read-config.ts';

const configUnavailable = defineFault<{ name: string }>('agent/config-unavailable', {
  kind: 'environment',
  title: ({ name }) => `${name} has not loaded its machine config yet`,
  state: () => 'Nothing was changed.',
  remedy: () => 'Run the same command again once it has booted.',
});

/**
 * Returns the secrets that machine configs are rendered with. With an os:admin talosconfig they are read from the config
 * of a control plane and stay in memory. Faults: those of `requireRole` and of the Talos API.
 */
export async function secretsForRendering(
  { name, machines }: Pick<RackSpec, 'name' | 'machines'>,
  secrets: ClusterSecrets,
  talos: ClusterAccess['talos'],
): Promise<TalosSecrets> {
  await requireRole(secrets, { rack: name, purpose: 'Reading machine configs', roles: rolesFor.admin });
  const stored = secrets.login() === undefined ? await secrets.read() : undefined;
  if (stored !== undefined) return stored;
  const finished = new AbortController();
  return queryAny(
    machines.filter(({ role }) => role === 'controlplane'),
    async (entry) => {
      const config = await talos(entry, (client) => readConfig(client, { signal: finished.signal }));
      if (config === undefined) throw configUnavailable(entry);
      return secretsFromConfig(config);
    },
  ).finally(() => finished.abort());
}
