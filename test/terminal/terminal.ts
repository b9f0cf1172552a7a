import { join } from 'node:path';
import { runCommand } from '../firmware/run-command.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { hangLimit } from '../runner/hang-limit.ts';

/** An 80×24 terminal that runs a shell. Tests send it keys and read its screen. */
export class Terminal {
  readonly #socket: string;
  readonly #changes: RunningProgram;
  /** The offset in the scrollback at which the last typed line ends. */
  #since = 0;

  private constructor(socket: string, changes: RunningProgram) {
    this.#socket = socket;
    this.#changes = changes;
  }

  /** `inside` is a command prefix for the terminal, for example to enter a network namespace. */
  static async open(options: { directory: string; name: string; inside: readonly string[] }): Promise<Terminal> {
    const { directory, name, inside } = options;
    const socket = join(directory, `${name}.tmux`);
    // A control mode client is notified of each change. When it exits, even because the test was killed, the terminal
    // closes too.
    const tmux = ['tmux', '-f', '/dev/null', '-S', socket, '-C', 'new-session', '-c', directory, 'sh'];
    const ending = [';', 'set-option', '-g', 'destroy-unattached', 'on'];
    const changes = new RunningProgram('setpriv', ['--pdeathsig', 'KILL', ...inside, ...tmux, ...ending]);
    await changes.until('the prompt of the shell', (printed) => printed.includes('%output') || undefined);
    return new Terminal(socket, changes);
  }

  /** Types a line and presses Enter. Later waits match only the output after it. */
  async types(line: string): Promise<void> {
    await this.#tmux('send-keys', '-l', line);
    const echoed = await this.#screenWith((text) => text.includes(line), `the typed ${line}`);
    this.#since += echoed.lastIndexOf(line) + line.length;
    await this.#tmux('send-keys', 'Enter');
  }

  /** Waits for the shell prompt, then types a command line. A command that is still exiting would swallow the keys. */
  async runs(line: string): Promise<void> {
    await this.sees(/(^|\n)[#$] *\n*$/);
    await this.types(line);
  }

  async resize(columns: number, rows: number): Promise<void> {
    await this.#tmux('resize-window', '-x', String(columns), '-y', String(rows));
  }

  /** Whether anything on the screen is coloured. */
  async hasColour(): Promise<boolean> {
    return /\[(\d+;)*(3[0-8]|9[0-7])[;m]/.test(await this.#tmux('capture-pane', '-p', '-e'));
  }

  /** Waits until the last line on the screen matches the question, then types a line and presses Enter. */
  async answers(question: RegExp, line = ''): Promise<void> {
    await this.sees(new RegExp(`${question.source}.*\\n*$`));
    await this.#tmux('send-keys', '-l', `${line}\r`);
  }

  /** Presses a key by its name in tmux, such as `C-c`, `Enter` or `q`. */
  async presses(key: string): Promise<void> {
    await this.#tmux('send-keys', key);
  }

  /** Resolves with the visible screen once it matches `wanted`. For full-screen programs. */
  sees(wanted: RegExp): Promise<string> {
    return this.#until([], (text) => wanted.test(text), String(wanted));
  }

  /** Resolves with the output since the last typed line once it matches `wanted`. */
  shows(wanted: RegExp): Promise<string> {
    return this.#screenWith((text) => wanted.test(text), String(wanted));
  }

  async #screenWith(isThere: (text: string) => boolean, what: string): Promise<string> {
    const since = this.#since;
    const all = await this.#until(['-J', '-S', '-'], (text) => isThere(text.slice(since)), what);
    return all.slice(since);
  }

  async #until(part: readonly string[], isThere: (text: string) => boolean, what: string): Promise<string> {
    const deadline = performance.now() + hangLimit;
    for (;;) {
      const before = this.#changes.printed.length;
      const screen = await this.#tmux('capture-pane', '-p', ...part);
      if (isThere(screen)) return screen;
      const failure = `the terminal never showed ${what}:\n${screen}`;
      if (performance.now() > deadline) throw new Error(failure);
      await this.#changes
        .until('the next change', (printed) => printed.length > before || undefined)
        .catch((cause: unknown) => {
          throw new Error(failure, { cause });
        });
    }
  }

  async stop(): Promise<void> {
    await this.#changes.stop();
  }

  #tmux(...command: readonly string[]): Promise<string> {
    return runCommand('tmux', ['-S', this.#socket, ...command]);
  }
}
