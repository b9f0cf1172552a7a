import type { JournalWriter } from '../../core/journal/journal.ts';
import type {
  Clock,
  FetchHttp,
  FetchPinned,
  Files,
  FindAwsCredentials,
  InScratchFolder,
  LargeFiles,
  Network,
  OpenHttp,
  ProbeUdp,
  Random,
  RunProgram,
} from '../../core/ports.ts';
import type { RendererOptions } from '../../ui/index.ts';
import type { Thread } from '../adapters/host/open-thread.ts';
import type { ReadHost } from '../adapters/host/read-host.ts';

/** The verbosity flags. Set once, before a command runs. */
export interface Verbosity {
  quiet?: boolean;
  verbose?: boolean;
}

/**
 * All I/O that a command may perform. Tests substitute their own adapters to isolate it, control time or inject
 * crashes.
 */
export interface World {
  readonly network: Network;
  /** Host facts for `rackwright doctor`. */
  readonly host: ReadHost;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  readonly fetchHttp: FetchHttp;
  readonly fetchPinned: FetchPinned;
  readonly knockUdp: ProbeUdp;
  readonly openHttp: OpenHttp;
  readonly findAwsCredentials?: FindAwsCredentials;
  readonly runProgram: RunProgram;
  readonly largeFiles: LargeFiles;
  readonly inScratchFolder: InScratchFolder;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  readonly talk: Verbosity;
  readonly out: RendererOptions['out'];
  readonly err: RendererOptions['err'];
  readonly input: RendererOptions['input'];
  /** Lists the subfolders of a folder. Empty if the folder does not exist. */
  foldersIn(directory: string): Promise<readonly string[]>;
  /** Locks a directory for this process. Throws `platform/held-by-another`. */
  lock(directory: string): Promise<{ readonly writer: JournalWriter; release(): Promise<void> }>;
  /** Returns the PID that holds a directory's lock, or `undefined`. */
  writerOf(directory: string): Promise<number | undefined>;
  /**
   * Registers an interrupt handler and returns a function that removes it. `isSigterm` is true for SIGTERM, which is soon
   * followed by a forced kill, and false for Ctrl-C, which the operator can repeat.
   */
  onInterrupt(callback: (isSigterm: boolean) => void): () => void;
  /**
   * Returns a function that does what Ctrl-C does, for code that reads it as a key. Returns `undefined` in a background
   * process, which would be stopped if it read from the terminal.
   */
  interruptKey(): Promise<(() => void) | undefined>;
  /** Runs this program with other arguments on the same terminal and returns the exit code. */
  runHere(words: readonly string[]): Promise<number>;
  /**
   * Runs a module in a worker thread. The thread always uses the production adapters, so substituted ones must omit
   * this.
   */
  readonly openThread?: ((module: URL) => Promise<Thread>) | undefined;
  /** Exits the process immediately. */
  exit(code: number): never;
}
