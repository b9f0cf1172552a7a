import { readdir, readFile, readlink } from 'node:fs/promises';
import { basename } from 'node:path';

/** The process that has a port open. */
export interface PortHolder {
  /** Executable name, followed by the script name for an interpreter: `dnsmasq`, `node rackwright.js`. */
  readonly program: string;
  readonly pid: number;
}

/** One row of /proc/net/udp or tcp. */
export interface SocketRow {
  readonly port: number;
  /** TCP state, hexadecimal: `0A` is LISTEN. */
  readonly state: string;
  readonly inode: string;
}

/** The rows of /proc/net/{udp,tcp}[6] (proc_net(5)): `sl local_address rem_address st … inode …`. */
export function parseSocketTable(text: string): SocketRow[] {
  return text
    .split('\n')
    .slice(1)
    .map((line) => line.trim().split(/\s+/))
    .flatMap((fields) => {
      const port = fields[1]?.split(':')[1];
      const [state, inode] = [fields[3], fields[9]];
      if (port === undefined || state === undefined || inode === undefined) return [];
      return [{ port: Number.parseInt(port, 16), state, inode }];
    });
}

/**
 * Finds the process that holds a port, or `undefined` if there is none or this user cannot inspect it. Linux only:
 * looks up the port's sockets in /proc/net, then searches the processes' open files for them.
 */
export async function portHolder(protocol: 'UDP' | 'TCP', port: number): Promise<PortHolder | undefined> {
  const table = protocol.toLowerCase();
  const texts = await Promise.all([table, `${table}6`].map((name) => textOf(`/proc/net/${name}`)));
  const rows = texts.flatMap(parseSocketTable).filter((row) => row.port === port);
  const bound = new Set(rows.filter((row) => protocol === 'UDP' || row.state === '0A').map((row) => row.inode));
  if (bound.size === 0) return undefined;
  for (const pid of (await namesIn('/proc')).filter((name) => /^\d+$/.test(name))) {
    for (const descriptor of await namesIn(`/proc/${pid}/fd`)) {
      const target = await readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => '');
      const inode = /^socket:\[(\d+)\]$/.exec(target)?.[1];
      if (inode === undefined || !bound.has(inode)) continue;
      return { program: await programOf(pid), pid: Number(pid) };
    }
  }
  return undefined;
}

/** Returns the program name from the command line. The process name itself may be that of a thread. */
async function programOf(pid: string): Promise<string> {
  const words = (await textOf(`/proc/${pid}/cmdline`)).split('\0').filter((word) => !word.startsWith('--'));
  const [program = '', script = ''] = words.map((word) => basename(word));
  if (program === '') return 'a process';
  return /^(node|python|perl|ruby|bash|sh)[\d.]*$/.test(program) && script !== '' ? `${program} ${script}` : program;
}

/** Processes can exit during the scan, so a missing file reads as empty. */
const textOf = (path: string) => readFile(path, 'utf8').catch(() => '');
const namesIn = (path: string) => readdir(path).catch(() => []);
