import { z } from 'zod';
import { defineFault } from '../../../../core/fault.ts';
import type { Clock, RunProgram } from '../../../../core/ports.ts';
import { minutes, seconds } from '../../../../core/values/millis.ts';

export const restoreFailed = defineFault<{ by: string; says: string }>('agent/restore-drill-failed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ by, says }) => `The backup cannot be restored: ${by} says ${says}`,
  state: () => 'The cluster was not touched. There may be no backup that could bring it back.',
  remedy: () => 'Take a new one with rackwright backup etcd, and run the drill again.',
});

/** What an etcd on this computer had after it began with a backup. */
export interface RestoredEtcd {
  /** `etcd 3.5.21` */
  readonly by: string;
  readonly revision: number;
  /** Keys that are there now, each once. */
  readonly keys: number;
}

export interface RestoreWithEtcd {
  /** Only this user may look into it. */
  readonly folder: string;
  /** The snapshot in it, in clear. */
  readonly file: string;
  readonly signal: AbortSignal;
}

const patience = minutes(2);
const statusSchema = z.tuple([z.object({ Status: z.object({ header: z.object({ revision: z.number() }) }) })]);
/** None are left out. */
const rangeSchema = z.object({ count: z.number().default(0) });

// They are files in the folder: nobody else on this computer could ask an etcd that knows no passwords.
const [clients, peers] = ['unix://localhost:1', 'unix://localhost:2'];
// No other member is ever asked, and only an address of the network is taken for one.
const member = ['--initial-cluster', 'drill=http://localhost:2', '--initial-advertise-peer-urls', 'http://localhost:2'];

/**
 * Begins an etcd of one member with a snapshot, asks it for what it has, and ends it. `missing` says in words what is not on this computer.
 * Fault `agent/restore-drill-failed`.
 */
export async function restoreWithEtcd(
  { folder, file, signal }: RestoreWithEtcd,
  { runProgram, clock }: { readonly runProgram: RunProgram; readonly clock: Pick<Clock, 'monotonic' | 'sleep'> },
): Promise<RestoredEtcd | { readonly missing: string }> {
  const run = (...argv: readonly string[]) =>
    runProgram({ argv, directory: folder, env: { ETCDCTL_API: '3' } }, signal);
  const version = await run('etcd', '--version');
  if (version.exitCode === undefined) return { missing: 'etcd is not installed here' };
  const by = `etcd ${/Version: (\S+)/.exec(version.output)?.[1] ?? 'of an unknown version'}`;

  const data = ['--name', 'drill', '--data-dir', 'data'];
  const words = ['snapshot', 'restore', file, ...data, ...member];
  let restored = await run('etcdutl', ...words);
  // Until v3.5 the other tool did that, too.
  if (restored.exitCode === undefined) restored = await run('etcdctl', ...words);
  if (restored.exitCode === undefined) return { missing: 'etcdutl is not installed here' };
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
  const ask = (...asked: readonly string[]) => run('etcdctl', '--endpoints', clients, ...asked, '-w', 'json');
  try {
    const since = clock.monotonic();
    let status = await ask('endpoint', 'status');
    while (status.exitCode !== 0) {
      if (status.exitCode === undefined) return { missing: 'etcdctl is not installed here' };
      if (ended !== undefined && /downgrade/.test(ended)) return { missing: `${by} is older than that of the cluster` };
      if (ended !== undefined || clock.monotonic() - since > patience)
        throw restoreFailed({ by, says: lastLine(ended ?? status.output) });
      await clock.sleep(seconds(0.5), signal);
      status = await ask('endpoint', 'status');
    }
    const range = await ask('get', '', '--from-key', '--keys-only', '--limit=1');
    if (range.exitCode !== 0) throw restoreFailed({ by, says: lastLine(range.output) });
    const [{ Status }] = statusSchema.parse(JSON.parse(lastLine(status.output)));
    return { by, revision: Status.header.revision, keys: rangeSchema.parse(JSON.parse(lastLine(range.output))).count };
  } finally {
    over.abort();
    await serving;
  }
}

const lastLine = (output: string): string => output.trimEnd().split('\n').at(-1) ?? '';
