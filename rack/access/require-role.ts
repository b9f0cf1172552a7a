import { defineFault } from '../../core/fault.ts';
import type { TalosLogin, TalosRole } from '../../talos/index.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import { noSecrets } from '../memory/secrets/secrets-faults.ts';

/** The Talos roles that suffice for each kind of work. */
export const rolesFor = {
  read: ['os:reader', 'os:operator', 'os:admin'],
  backup: ['os:etcd:backup', 'os:operator', 'os:admin'],
  admin: ['os:admin'],
} as const satisfies Record<string, readonly TalosRole[]>;

export const roleInsufficient = defineFault<{ login: TalosLogin; purpose: string; roles: readonly string[] }>(
  'rack/role-insufficient',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ login: { path, roles: own }, purpose, roles }) =>
      `${purpose} needs the role ${roles.join(' or ')}, but talosconfig ${path} has ${own.join(', ') || 'none'}`,
    state: () => 'Nothing was changed.',
    remedy: ({ roles: [role] }) =>
      `Use a talosconfig with that role. With the cluster secrets, rackwright talosconfig --role ${String(role)} issues one.`,
  },
);

export const hasRole = ({ roles }: TalosLogin, wanted: readonly string[]): boolean =>
  roles.some((role) => wanted.includes(role));

/**
 * Checks that there are Talos credentials with one of the roles. Faults: `installer/no-secrets`,
 * `rack/role-insufficient`, and those of `ClusterSecrets.keys`.
 */
export async function requireRole(
  secrets: Pick<ClusterSecrets, 'keys' | 'login' | 'path'>,
  { rack, purpose, roles }: { readonly rack: string; readonly purpose: string; readonly roles: readonly TalosRole[] },
): Promise<void> {
  if ((await secrets.keys()) === undefined) throw noSecrets({ rack, path: secrets.path });
  const login = secrets.login();
  if (login !== undefined && !hasRole(login, roles)) throw roleInsufficient({ login, purpose, roles });
}
