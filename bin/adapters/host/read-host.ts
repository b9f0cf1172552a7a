import { statfs } from 'node:fs/promises';
import { hostname } from 'node:os';
import type { SystemInfo } from '../../../core/machines/system-info.ts';
import { portHolder } from '../sockets/port-holder.ts';
import { nodeProcesses } from './node-processes.ts';

/** Readers for facts about this host. A fact that is unavailable is `undefined`. */
export const readHost = {
  name: hostname(),
  portHolder,
  processes: nodeProcesses,

  systemInfo: async (): Promise<SystemInfo> => (await import('./read-system-info.ts')).readSystemInfo(),

  /** The text of `nft -j list ruleset`. */
  nftRuleset: () => outputOf('nft', ['-j', 'list', 'ruleset']),

  async freeBytes(path: string): Promise<number | undefined> {
    const stats = await statfs(path).catch(() => undefined);
    return stats === undefined ? undefined : stats.bavail * stats.bsize;
  },

  /** Whether systemd reports the clock as NTP-synchronized. */
  async isClockSynchronized(): Promise<boolean | undefined> {
    const output = await outputOf('timedatectl', ['show', '--property=NTPSynchronized', '--value']);
    return output === 'yes' || output === 'no' ? output === 'yes' : undefined;
  },
};

export type ReadHost = typeof readHost;

/** Returns a system program's stdout, or `undefined` if it is missing, fails or times out. */
async function outputOf(program: string, args: readonly string[]): Promise<string | undefined> {
  const { execa } = await import('execa');
  const { failed, stdout } = await execa(program, args, { reject: false, timeout: 5000, stdin: 'ignore' });
  return failed ? undefined : stdout.trim();
}
