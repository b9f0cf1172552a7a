import { readFile, readlink } from 'node:fs/promises';
import type { Processes } from '../../../core/ports.ts';
import { errorCodeOf } from '../system-error.ts';

const nameForm = /^([0-9a-f]+)-(\d+)-(\d+)-(\d+)$/;

/** By start of the computer, PID namespace, PID and time of start: a PID alone is used again, and is another process in each container. */
export const nodeProcesses: Processes = {
  async own() {
    const [place, startTime] = [await placeOf(), await startTimeOf(process.pid)];
    return place === undefined || startTime === undefined ? undefined : `${place}-${process.pid}-${startTime}`;
  },
  async hasEnded(name) {
    const [, boot, space, pid, startTime] = nameForm.exec(name) ?? [];
    if (pid === undefined || `${boot}-${space}` !== (await placeOf())) return false;
    try {
      process.kill(Number(pid), 0);
    } catch (thrown) {
      if (errorCodeOf(thrown) === 'ESRCH') return true;
    }
    // Those of other users may be hidden, which is no sign of their end.
    const startTimeNow = await startTimeOf(Number(pid));
    return startTimeNow !== undefined && startTimeNow !== startTime;
  },
};

async function placeOf(): Promise<string | undefined> {
  const [boot, space] = [await bootMark(), await readlink('/proc/self/ns/pid').catch(() => '')];
  const [number] = /\d+/.exec(space) ?? [];
  return boot === '0' || number === undefined ? undefined : `${boot}-${number}`;
}

/** When a process started, in ticks since the machine did: field 22 of /proc/PID/stat; `undefined` when it runs no more. */
export async function startTimeOf(pid: number): Promise<string | undefined> {
  const text = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => undefined);
  // The second field is the command in brackets and may hold blanks and brackets itself.
  const [state, ...rest] = text?.slice(text.lastIndexOf(')') + 2).split(' ') ?? [];
  return state === 'Z' ? undefined : rest[18];
}

/** Differs from one start of the machine to the next; `0` where nobody can tell. */
export async function bootMark(): Promise<string> {
  const id = await readFile('/proc/sys/kernel/random/boot_id', 'utf8').catch(() => '0');
  return id.replaceAll(/[^0-9a-f]/g, '').slice(0, 12);
}
