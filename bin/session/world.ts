import type { JournalWriter } from '../../core/journal/journal.ts';
import type {
  AskHttp,
  AskPinned,
  Clock,
  Files,
  InScratchFolder,
  KnockUdp,
  LargeFiles,
  Network,
  OpenHttp,
  Random,
  RunProgram,
} from '../../core/ports.ts';
import type { FaceOptions } from '../../ui/index.ts';
import type { Thread } from '../adapters/host/open-thread.ts';
import type { ReadHost } from '../adapters/host/read-host.ts';

/** How much the operator wants to be told; set once, before a command runs. */
export interface Talk {
  quiet?: boolean;
  verbose?: boolean;
}

/** Everything outside of the program that a command may touch. Tests put a wall, a clock or a crash of their own in. */
export interface World {
  readonly network: Network;
  /** This host, for the doctor. */
  readonly host: ReadHost;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  readonly askHttp: AskHttp;
  readonly askPinned: AskPinned;
  readonly knockUdp: KnockUdp;
  readonly openHttp: OpenHttp;
  readonly runProgram: RunProgram;
  readonly largeFiles: LargeFiles;
  readonly inScratchFolder: InScratchFolder;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  readonly talk: Talk;
  readonly out: FaceOptions['out'];
  readonly err: FaceOptions['err'];
  readonly input: FaceOptions['input'];
  /** Names of the folders in a folder; none when it is not there. */
  foldersIn(directory: string): Promise<readonly string[]>;
  /** Only one process works in a directory; fault `platform/held-by-another`. */
  lock(directory: string): Promise<{ readonly writer: JournalWriter; release(): Promise<void> }>;
  /** The process that works in a directory; `undefined` when none does. */
  writerOf(directory: string): Promise<number | undefined>;
  /**
   * Calls back for each request to leave; gives the way to stop listening. `isOrder`: it comes from the system, which soon ends
   * by force whoever is still there (SIGTERM), and not from an operator who can ask again (Ctrl-C).
   */
  onInterrupt(callback: (isOrder: boolean) => void): () => void;
  /**
   * Does what Ctrl-C does on this terminal, for whoever reads it as a key; `undefined` where this process must not read keys, because
   * it is in the background: it would be stopped.
   */
  interruptKey(): Promise<(() => void) | undefined>;
  /** Runs this program with other words on the same terminal, and gives its exit code. */
  runHere(words: readonly string[]): Promise<number>;
  /** Runs a module of this program beside this one. It finds the real world there, so a world that differs from that has none. */
  readonly openThread?: ((module: URL) => Promise<Thread>) | undefined;
  /** Ends the process at once. */
  exit(code: number): never;
}
