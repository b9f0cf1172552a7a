import type { ExitCode } from '../../../core/fault.ts';
import { requireRole, rolesFor } from '../../../rack/access/require-role.ts';
import { accessFilesOf, clusterAccess, ensureMachine } from '../../../rack/index.ts';
import { readLogLines } from '../../../talos/index.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface LogsFlags {
  readonly state?: string;
  readonly service?: string;
  readonly follow: boolean;
  readonly tail: number;
}

/**
 * Prints a machine's kernel log, which includes Talos' own messages, or the log of one service. With `--follow` it
 * streams until interrupted.
 */
export const logs = (machine: string, path: string, flags: LogsFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    const { service, follow, tail } = flags;
    // The kernel log has no server-side tail, so `--tail` is applied here. A negative value means all lines.
    const last = service === undefined && !follow ? tail : -1;
    const retained: string[] = [];
    const onLine = (line: string) => (last < 0 ? printLines(world, [line]) : void retained.push(line));
    try {
      await readLog(machine, path, { ...flags, onLine, signal: interrupt.signal }, world);
      printLines(world, retained.slice(Math.max(0, retained.length - last)));
    } catch (thrown) {
      // An interrupt is not an error.
      if (!interrupt.signal.aborted) throw thrown;
    } finally {
      removeHandler();
    }
    return 0;
  });

/** Streams the log to `onLine`, line by line. */
export async function readLog(
  machine: string,
  path: string,
  options: LogsFlags & { readonly onLine: (line: string) => void; readonly signal: AbortSignal },
  world: World,
): Promise<void> {
  const { service, follow, tail, onLine, signal } = options;
  const place = await loadCluster(path, options, world);
  const { spec } = place.rackFile;
  const accessFiles = accessFilesOf(spec, place.directory);
  const secrets = secretsAt(place, world);
  await requireRole(secrets, { rack: spec.name, purpose: 'Reading logs', roles: rolesFor.read });
  const { talos } = clusterAccess({ spec, secrets, accessFiles, files: world.files });
  await talos(ensureMachine(spec, machine), (client) =>
    readLogLines(client, { service, follow, lastLines: tail, onLine, signal }),
  );
}
