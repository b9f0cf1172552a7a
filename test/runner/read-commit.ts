import { spawnSync } from 'node:child_process';

/** How far back changes count when the base commit is unknown. */
const recentCommits = 20;

export interface Commit {
  readonly hash: string;
  /** What the changed paths were compared with, for people. */
  readonly base: string;
  readonly changedPaths: readonly string[];
}

/** Reads HEAD and the paths that changed since `base`, or in the most recent commits. Throws outside a git checkout. */
export function readCommit(base: string | undefined): Commit {
  const hash = git('rev-parse', 'HEAD');
  const names =
    base === undefined
      ? git('log', `--max-count=${recentCommits}`, '--name-only', '--no-renames', '--diff-filter=d', '--format=')
      : git('diff', '--name-only', '--no-renames', '--diff-filter=d', `${base}...HEAD`);
  return {
    hash,
    base: base === undefined ? `in the last ${recentCommits} commits` : `since ${base}`,
    changedPaths: [...new Set(names.split('\n').filter((name) => name !== ''))],
  };
}

function git(...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: 2 ** 26 });
  if (status !== 0) throw new Error(`git ${args.join(' ')} failed: ${error?.message ?? stderr.trim()}`);
  return stdout.trim();
}
