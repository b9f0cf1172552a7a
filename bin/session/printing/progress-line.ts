import { type Millis, millis, seconds } from '../../../core/values/millis.ts';
import { chooseRenderer } from '../../../ui/renderers/choose-renderer.ts';
import type { OutputStream } from '../../../ui/renderers/sink.ts';
import type { Verbosity, World } from '../world.ts';

type ProgressWorld = Pick<World, 'out' | 'err' | 'env' | 'talk' | 'clock'>;

const eraseLine = '\r\u001B[K';
const quietFor: Millis = seconds(2);
/** Between lines that cannot be erased. */
const linesEvery: Millis = seconds(10);
const tick: Millis = millis(250);
/** Hides or moves the cursor, or switches screens. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches terminal escape sequences
const cursorControl = /\u001B\[[?\d;]*[A-HJKhl]/;

/** The open line of each command, by the verbosity flags that all copies of its `World` share. */
const openLines = new WeakMap<Verbosity, ProgressLine>();

/**
 * Shows on standard error what a command is doing whenever it has printed nothing for two seconds. A terminal with
 * cursor movement gets one line, which is erased before any other output. It stays away from prompts and from commands
 * that draw the screen themselves.
 */
export class ProgressLine {
  /** What the command is doing. Nothing is shown while it is `undefined`. */
  activity: string | undefined;
  readonly #world: ProgressWorld;
  readonly #canRedraw: boolean;
  readonly #write: (text: string) => void;
  readonly #closed = new AbortController();
  readonly #startedAt: Millis;
  #silentSince: Millis;
  #showAfter = quietFor;
  #drawn = '';
  #isMidLine = false;
  #isScreenTaken = false;

  /** Opens the line if standard error is a terminal or `--verbose` is set, and `--quiet` is not. */
  static open(world: ProgressWorld, activity: string | undefined): ProgressLine | undefined {
    const { talk, err } = world;
    if (talk.quiet === true || !(err.isTTY === true || talk.verbose === true)) return undefined;
    return new ProgressLine(world, activity);
  }

  static of({ talk }: Pick<World, 'talk'>): ProgressLine | undefined {
    return openLines.get(talk);
  }

  private constructor(world: ProgressWorld, activity: string | undefined) {
    const { out, err, env, clock, talk } = world;
    this.activity = activity;
    this.#world = world;
    this.#canRedraw = chooseRenderer({ isTty: err.isTTY === true, noTui: false, env }).kind === 'screen';
    this.#write = err.write.bind(err);
    this.#startedAt = clock.monotonic();
    this.#silentSince = this.#startedAt;
    for (const stream of new Set([out, err])) this.#watch(stream);
    openLines.set(talk, this);
    void this.#run();
  }

  close(): void {
    this.#closed.abort();
    this.#erase();
    openLines.delete(this.#world.talk);
  }

  /** Intercepts the stream in place, because Ink tells streams apart by identity. */
  #watch(stream: OutputStream): void {
    const write = stream.write.bind(stream) as (...args: unknown[]) => boolean;
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      if (chunk.length > 0) this.#noteOutput(chunk, stream);
      return write(chunk, ...rest);
    };
    this.#closed.signal.addEventListener('abort', () => {
      stream.write = write;
    });
  }

  #noteOutput(chunk: string | Uint8Array, stream: OutputStream): void {
    // Also for a pipe, whose reader may print to the same terminal.
    this.#erase();
    this.#silentSince = this.#world.clock.monotonic();
    if (stream.isTTY !== true) return;
    this.#isMidLine = typeof chunk === 'string' ? !chunk.endsWith('\n') : chunk.at(-1) !== 10;
    this.#isScreenTaken ||= typeof chunk === 'string' && cursorControl.test(chunk);
  }

  async #run(): Promise<void> {
    const { clock } = this.#world;
    const { signal } = this.#closed;
    await clock.sleep(quietFor, signal);
    while (!signal.aborted && !this.#isScreenTaken) {
      const now = clock.monotonic();
      if (this.activity === undefined) this.#erase();
      else if (now - this.#silentSince >= this.#showAfter && !this.#isMidLine)
        this.#show(`${this.activity} (${Math.floor((now - this.#startedAt) / 1000)}s)`);
      await clock.sleep(tick, signal);
    }
  }

  #show(text: string): void {
    const { err, clock } = this.#world;
    if (this.#canRedraw) {
      // A line that wraps cannot be erased.
      const fitted = text.slice(0, err.columns === undefined || err.columns < 2 ? undefined : err.columns - 1);
      if (fitted !== this.#drawn) this.#write(`${eraseLine}${fitted}`);
      this.#drawn = fitted;
      return;
    }
    this.#write(`${text}\n`);
    this.#silentSince = clock.monotonic();
    this.#showAfter = linesEvery;
  }

  #erase(): void {
    if (this.#drawn !== '') this.#write(eraseLine);
    this.#drawn = '';
  }
}
