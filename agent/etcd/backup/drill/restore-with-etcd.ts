import { z } from 'zod';
import { defineFault } from '../../../../core/fault.ts';
import type { Clock, RunProgram } from '../../../../core/ports.ts';
import { minutes, seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';

export const restoreFailed = defineFault<{ by: string; says: string }>('agent/restore-drill-failed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by, says }) => `Restore test with ${by} failed: ${says}`,
  state: () => 'The cluster was not touched. There may be no usable backup of it.',
  remedy: () => 'Take a new backup with rackwright backup etcd, then run the drill again.',
});

/** The state of a local etcd after restoring a backup. */
export interface RestoredEtcd {
  /** For example `etcd 3.5.21`. */
  readonly by: string;
  readonly revision: number;
  /** Number of distinct keys at the current revision. */
  readonly keys: number;
}

export interface RestoreWithEtcd {
  /** Must be accessible only to the current user. */
  readonly folder: string;
  /** The unencrypted snapshot, inside `folder`. */
  readonly file: string;
  readonly signal: AbortSignal;
}

const startTimeout = minutes(2);
const statusSchema = z.tuple([z.object({ Status: z.object({ header: z.object({ revision: z.number() }) }) })]);
/** etcdctl omits `count` when it is zero. */
const rangeSchema = z.object({ count: z.number().default(0) });

// Unix sockets inside the private directory: this etcd has no authentication, so other local users must not reach it.
const [clients, peers] = ['unix://localhost:1', 'unix://localhost:2'];
// etcd accepts only a network URL as the peer address. It is never contacted, since there are no other members.
const member = ['--initial-cluster', 'drill=http://localhost:2', '--initial-advertise-peer-urls', 'http://localhost:2'];

/**
 * Starts a single-member etcd from a snapshot, reads its revision and key count, and stops it. `missing` explains why
 * this computer cannot run the test. Fault `agent/restore-drill-failed`.
 */
export async function restoreWithEtcd(
  { folder, file, signal }: RestoreWithEtcd,
  { runProgram, clock }: { readonly runProgram: RunProgram; readonly clock: Pick<Clock, 'monotonic' | 'sleep'> },
): Promise<RestoredEtcd | { readonly missing: string }> {
  const run = (...argv: readonly string[]) =>
    runProgram({ argv, directory: folder, env: { ETCDCTL_API: '3' } }, signal);
  const version = await run('etcd', '--version');
  if (version.exitCode === undefined) return { missing: 'etcd is not installed on this computer' };
  const by = `etcd ${/Version: (\S+)/.exec(version.output)?.[1] ?? '(unknown version)'}`;

  const data = ['--name', 'drill', '--data-dir', 'data'];
  const restoreArgs = ['snapshot', 'restore', file, ...data, ...member];
  let restored = await run('etcdutl', ...restoreArgs);
  // Up to v3.5, etcdctl can restore snapshots too.
  if (restored.exitCode === undefined) restored = await run('etcdctl', ...restoreArgs);
  if (restored.exitCode === undefined) return { missing: 'etcdutl is not installed on this computer' };
  if (restored.exitCode !== 0) throw restoreFailed({ by, says: lastLine(restored.output) });

  const over = new AbortController();
  const listening = ['--listen-client-urls', clients, '--advertise-client-urls', clients, '--listen-peer-urls', peers];
  let ended: string | undefined;
  const serving = runProgram(
    { argv: ['etcd', ...data, ...listening, ...member], directory: folder },
    AbortSignal.any([signal, over.signal]),
  ).then(({ output }) => {
    ended = output;
  });
  const etcdctl = (...args: readonly string[]) => run('etcdctl', '--endpoints', clients, ...args, '-w', 'json');
  try {
    const since = clock.monotonic();
    let status = await etcdctl('endpoint', 'status');
    while (status.exitCode !== 0) {
      if (status.exitCode === undefined) return { missing: 'etcdctl is not installed on this computer' };
      if (ended !== undefined && /downgrade/.test(ended)) return { missing: `${by} is older than the cluster's etcd` };
      if (ended !== undefined || clock.monotonic() - since > scaleTimeout(startTimeout))
        throw restoreFailed({ by, says: lastLine(ended ?? status.output) });
      await clock.sleep(seconds(0.5), signal);
      status = await etcdctl('endpoint', 'status');
    }
    const range = await etcdctl('get', '', '--from-key', '--keys-only', '--limit=1');
    if (range.exitCode !== 0) throw restoreFailed({ by, says: lastLine(range.output) });
    const [{ Status }] = statusSchema.parse(JSON.parse(lastLine(status.output)));
    return { by, revision: Status.header.revision, keys: rangeSchema.parse(JSON.parse(lastLine(range.output))).count };
  } finally {
    over.abort();
    await serving;
  }
}

const lastLine = (output: string): string => output.trimEnd().split('\n').at(-1) ?? '';
