import { join } from 'node:path';

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns the directory of a rack's journal and encrypted secrets, under the XDG state directory. */
export function stateDirectoryOf(rack: string, env: Environment): string {
  const home = env['HOME'] ?? '/root';
  return join(env['XDG_STATE_HOME'] ?? join(home, '.local', 'state'), 'rackwright', rack);
}

/** State directory name for machines discovered without a rack file. It is not a DNS label, so no rack can have it. */
export const racklessStateName = '_machines';

/** Returns the path of the age identity that decrypts the secrets: SOPS_AGE_KEY_FILE if set, else Rackwright's own. */
export function identityPathOf(env: Environment): string {
  const home = env['HOME'] ?? '/root';
  return env['SOPS_AGE_KEY_FILE'] ?? join(env['XDG_CONFIG_HOME'] ?? join(home, '.config'), 'rackwright', 'age.key');
}

/** Returns the default config path of kubectl (first entry of KUBECONFIG) or talosctl (TALOSCONFIG). */
export function userConfigPathOf(what: 'kubeconfig' | 'talosconfig', env: Environment): string {
  const home = env['HOME'] ?? '/root';
  if (what === 'talosconfig') return env['TALOSCONFIG'] ?? join(home, '.talos', 'config');
  return env['KUBECONFIG']?.split(':').find((path) => path !== '') ?? join(home, '.kube', 'config');
}
