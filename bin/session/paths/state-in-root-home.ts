import { dirname, join } from 'node:path';
import { defineFault } from '../../../core/fault.ts';
import { quoteArgument } from '../printing/quote-argument.ts';
import type { World } from '../world.ts';
import { identityPathOf, stateDirectoryOf } from './state-paths.ts';

const stateInRootHome = defineFault<{ rack: string; found: string; commands: readonly string[] }>(
  'bin/state-in-root-home',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ rack, found }) => `The state of rack ${rack} is in ${found}, but sudo uses the state in your own home`,
    state: () => 'Nothing was started.',
    remedy: ({ commands }) => `Copy it to your home, then retry: ${commands.join(' && ')}`,
  },
);

/**
 * Under sudo, refuses to treat a rack as new when its secrets are in root's home, where early builds stored them. Going
 * on would generate secrets that the installed machines do not accept. Fault `bin/state-in-root-home`.
 */
export async function ensureStateNotInRootHome(rack: string, { env, files }: Pick<World, 'env' | 'files'>) {
  const user = env['SUDO_UID'];
  if (user === undefined || env['XDG_STATE_HOME'] !== undefined) return;
  const rootEnv = { ...env, HOME: '/root' };
  const [own, found] = [stateDirectoryOf(rack, env), stateDirectoryOf(rack, rootEnv)];
  const hasSecrets = async (directory: string) =>
    (await files.mode(join(directory, 'secrets.age')).catch((): undefined => undefined)) !== undefined;
  if ((await hasSecrets(own)) || !(await hasSecrets(found))) return;
  const [ownKey, rootKey] = [identityPathOf(env), identityPathOf(rootEnv)];
  const [state, key, keyFolder] = [own, ownKey, dirname(ownKey)].map(quoteArgument);
  // The key is appended, because an existing one may decrypt other racks.
  const copyKey = [`mkdir -p ${keyFolder}`, `(umask 077; sudo cat ${quoteArgument(rootKey)} >> ${key})`];
  const commands = [
    `mkdir -p ${state}`,
    `sudo cp -aT ${quoteArgument(found)} ${state}`,
    `sudo chown -R ${user} ${state}`,
    ...(ownKey === rootKey ? [] : copyKey),
  ];
  throw stateInRootHome({ rack, found, commands });
}
