import type { SystemInfo } from '../core/machines/system-info.ts';
import type { Millis } from '../core/values/millis.ts';

export interface ProgramResult {
  /** `undefined` if the program was not found or was killed after its timeout. */
  readonly exitCode: number | undefined;
  readonly output: string;
  readonly errors: string;
}

/** The host on which the agent runs, as root and with access to all devices. */
export interface NodeHost {
  /** Runs a program to completion, without a shell or stdin. Never rejects. */
  run(program: string, args: readonly string[], within: Millis): Promise<ProgramResult>;
  /** `undefined` when there is no such file. */
  readText(path: string): Promise<string | undefined>;
  /** Reads the node's model, serial number, firmware, CPU and memory. */
  readSystemInfo?(): Promise<SystemInfo>;
  /** Finds the PID of a process, in any container, whose command line contains this word. */
  findProcess(word: string): Promise<number | undefined>;
  /** Whether the kernel reports an exclusive holder of the device, in any container: a mount, DRBD or ZFS. */
  isInUse(path: string): Promise<boolean>;
}
