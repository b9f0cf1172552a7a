import type { Millis } from '../core/values/millis.ts';

export interface ProgramResult {
  /** 0 when all went well; `undefined` when it is not there, or was ended because it took too long. */
  readonly exitCode: number | undefined;
  readonly output: string;
  readonly errors: string;
}

/** The machine on which the agent runs, as root and with all its devices. */
export interface NodeWorld {
  /** Runs a program to its end, without a shell and without input. Never rejects. */
  run(program: string, args: readonly string[], within: Millis): Promise<ProgramResult>;
  /** `undefined` when there is no such file. */
  readText(path: string): Promise<string | undefined>;
  /** The number of a process with this word in its command line, in whatever container. */
  findProcess(word: string): Promise<number | undefined>;
  /** The kernel says that somebody has claimed the device: a mount, DRBD, ZFS, in whatever container. */
  isInUse(path: string): Promise<boolean>;
}
