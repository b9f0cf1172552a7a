import { readFile, readlink } from 'node:fs/promises';
import type { Processes } from '../../../core/ports.ts';
import { errorCodeOf } from '../system-error.ts';

const processIdPattern = /^([0-9a-f]+)-(\d+)-(\d+)-(\d+)$/;

/**
 * Identifies a process by boot ID, PID namespace, PID and start time. A PID alone is reused, and means a different
 * process in each container.
 */
export const nodeProcesses: Processes = {
  async own() {
    const [place, startTime] = [await readPidScope(), await readStartTime(process.pid)];
    return place === undefined || startTime === undefined ? undefined : `${place}-${process.pid}-${startTime}`;
  },
  async hasEnded(name) {
    const [, boot, space, pid, startTime] = processIdPattern.exec(name) ?? [];
    if (pid === undefined || `${boot}-${space}` !== (await readPidScope())) return false;
    if (hasExited(Number(pid))) return true;
    // Other users' processes may be hidden, so a missing start time does not prove an exit.
    const startTimeNow = await readStartTime(Number(pid));
    return startTimeNow !== undefined && startTimeNow !== startTime;
  },
};

function hasExited(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (thrown) {
    return errorCodeOf(thrown) === 'ESRCH';
  }
}

async function readPidScope(): Promise<string | undefined> {
  const [boot, space] = [await readBootId(), await readlink('/proc/self/ns/pid').catch(() => '')];
  const [number] = /\d+/.exec(space) ?? [];
  return boot === '0' || number === undefined ? undefined : `${boot}-${number}`;
}

/**
 * Returns a process's start time in ticks since boot (field 22 of /proc/PID/stat), or `undefined` if it is not running.
 * Other systems than Linux give `0` for any running process.
 */
export async function readStartTime(pid: number): Promise<string | undefined> {
  if (process.platform !== 'linux') return hasExited(pid) ? undefined : '0';
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => undefined);
  // The second field is the command in parentheses, which may itself contain spaces and parentheses.
  const [state, ...rest] = text?.slice(text.lastIndexOf(')') + 2).split(' ') ?? [];
  return state === 'Z' ? undefined : rest[18];
}

/** Returns a short form of the kernel's boot ID, or `0` if it is unavailable. */
export async function readBootId(): Promise<string> {
  const id = await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(() => '0');
  return id.replaceAll(/[^0-9a-f]/g, '').slice(0, 12);
}
