import { spawnSync } from 'node:child_process';

/** Returns the checkout's commit, with `-dirty` if a tracked file has changed, or `unknown` outside a git checkout. */
export function readCommit(): string {
  const args = ['describe', '--always', '--dirty', '--abbrev=12', '--exclude=*'];
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : 'unknown';
}
