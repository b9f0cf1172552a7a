import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { userConfigPathOf } from './paths/state-paths.ts';
import type { World } from './world.ts';

export interface TalosconfigFlags {
  readonly talosconfig?: string;
  readonly context?: string;
}

/** The commands that can work with a talosconfig instead of the cluster secrets. */
export const talosconfigCommands: ReadonlySet<string> = new Set([
  'status',
  'get machines',
  'describe machine',
  'logs',
  'support',
  'diff',
  'storage status',
  'storage disks',
  'platform status',
  'platform diff',
  'plan upgrade',
  'apply',
  'upgrade',
  'check upgrade',
  'rollback',
  'reboot',
  'backup etcd',
]);

export const withTalosconfigOptions = (command: Command): Command =>
  command
    .option('--talosconfig <file>', 'talosconfig to use instead of the cluster secrets')
    .option('--context <name>', "context of the talosconfig (default: the cluster's, or the current one)");

/**
 * Resolves the flags into a `TalosconfigChoice`. The defaults are `TALOSCONFIG`, then `beside`, the file next to the
 * rack file, and last `~/.talos/config` unless `TALOSCONFIG` replaces it.
 */
export function talosconfigChoiceOf(
  { talosconfig, context }: TalosconfigFlags,
  { env, workingDirectory }: Pick<World, 'env' | 'workingDirectory'>,
  beside?: { readonly directory: string; readonly name: string },
): { path: string | undefined; context: string | undefined; defaults: readonly string[] } {
  const users = resolve(workingDirectory, userConfigPathOf('talosconfig', env));
  const own = beside === undefined ? [] : [join(beside.directory, `${beside.name}.talosconfig`)];
  return {
    path: talosconfig === undefined ? undefined : resolve(workingDirectory, talosconfig),
    context,
    defaults: env['TALOSCONFIG'] === undefined ? [...own, users] : [users, ...own],
  };
}
