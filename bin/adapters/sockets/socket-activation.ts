import { readFile, readlink } from 'node:fs/promises';
import { parseSocketTable, type SocketRow } from './port-holder.ts';

/** The first descriptor passed by socket activation (sd_listen_fds(3)). */
const firstDescriptor = 3;

interface Inherited {
  readonly descriptor: number;
  readonly protocol: 'UDP' | 'TCP';
  /** The socket unit's FileDescriptorName=. By Rackwright's convention, the interface that the socket is bound to. */
  readonly interface: string;
  readonly port: number;
}

/**
 * Parses LISTEN_PID, LISTEN_FDS and LISTEN_FDNAMES into named descriptors. Empty if they are meant for another process.
 */
export function parseListenEnvironment(
  env: Readonly<Record<string, string | undefined>>,
  pid: number,
): readonly { readonly descriptor: number; readonly name: string }[] {
  if (Number(env['LISTEN_PID']) !== pid) return [];
  const names = env['LISTEN_FDNAMES']?.split(':') ?? [];
  const count = /^\d{1,4}$/.test(env['LISTEN_FDS'] ?? '') ? Number(env['LISTEN_FDS']) : 0;
  return Array.from({ length: count }, (_, at) => ({ descriptor: firstDescriptor + at, name: names[at] ?? '' }));
}

let found: Promise<Inherited[]> | undefined;

/**
 * Takes the socket that the service manager opened for this interface and port, so that this process needs no privilege
 * for it. Each socket is returned once and then belongs to the caller. `undefined` if none is left.
 */
export async function takeInherited(
  protocol: 'UDP' | 'TCP',
  interfaceName: string | undefined,
  port: number,
): Promise<number | undefined> {
  if (interfaceName === undefined) return undefined;
  found ??= findInherited();
  const sockets = await found;
  const at = sockets.findIndex(
    (one) => one.protocol === protocol && one.interface === interfaceName && one.port === port,
  );
  return at < 0 ? undefined : sockets.splice(at, 1)[0]?.descriptor;
}

/** Looks up the inherited sockets' ports in /proc/net. Querying a socket directly would require adopting it first. */
async function findInherited(): Promise<Inherited[]> {
  const listed = parseListenEnvironment(process.env, process.pid);
  if (listed.length === 0) return [];
  const rowsOf = async (table: string): Promise<SocketRow[]> =>
    parseSocketTable(await readFile(`/proc/self/net/${table}`, 'utf8').catch(() => ''));
  const tables = { UDP: await rowsOf('udp'), TCP: [...(await rowsOf('tcp')), ...(await rowsOf('tcp6'))] } as const;
  const sockets: Inherited[] = [];
  for (const { descriptor, name } of listed) {
    const target = await readlink(`/proc/self/fd/${descriptor}`).catch(() => '');
    const inode = /^socket:\[(\d+)\]$/.exec(target)?.[1];
    for (const protocol of ['UDP', 'TCP'] as const) {
      const row = tables[protocol].find((one) => one.inode === inode);
      if (row !== undefined) sockets.push({ descriptor, protocol, interface: name, port: row.port });
    }
  }
  return sockets;
}
