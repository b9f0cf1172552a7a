import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { hangLimit } from '../runner/hang-limit.ts';

/** A child process of the test, and its output so far. */
export class RunningProgram {
  readonly #child: ChildProcess;
  #printed = '';
  #isOver = false;
  readonly #listeners = new Set<() => void>();

  constructor(program: string, args: readonly string[]) {
    this.#child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'] });
    const take = (chunk: Buffer) => {
      this.#printed += chunk.toString('latin1');
      this.#tell();
    };
    this.#child.stdout?.on('data', take);
    this.#child.stderr?.on('data', take);
    this.#child.stdin?.on('error', () => undefined);
    this.#child.on('error', (error) => take(Buffer.from(`${error.message}\n`)));
    this.#child.on('close', () => {
      this.#isOver = true;
      this.#tell();
    });
  }

  get printed(): string {
    return this.#printed;
  }

  type(text: string): void {
    this.#child.stdin?.write(text);
  }

  /**
   * Resolves with the first defined result of `find` on the output. Rejects with the end of the output if the program
   * exits or hangs.
   */
  until<T>(what: string, find: (printed: string) => T | undefined): Promise<T> {
    return new Promise((resolve, reject) => {
      const leave = () => {
        clearTimeout(timer);
        this.#listeners.delete(poll);
      };
      const fail = (why: string) => {
        leave();
        reject(new Error(`${what}: ${why}; it printed:\n${this.#printed.slice(-4000)}`));
      };
      const poll = () => {
        const found = find(this.#printed);
        if (found !== undefined) {
          leave();
          resolve(found);
        } else if (this.#isOver) {
          fail('the program exited');
        }
      };
      const timer = setTimeout(() => fail(`timed out after ${hangLimit} ms`), hangLimit);
      this.#listeners.add(poll);
      poll();
    });
  }

  /** Sends SIGTERM, then SIGKILL if necessary. */
  async stop(): Promise<void> {
    if (this.#isOver) return;
    const over = once(this.#child, 'close');
    const force = setTimeout(() => this.#child.kill('SIGKILL'), 3000);
    this.#child.kill('SIGTERM');
    await over;
    clearTimeout(force);
  }

  #tell(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}
