import type { MessageQueue } from '../network/message-queue.ts';

/** An append-only log that can be tailed and followed. */
export class LineLog {
  readonly #lines: string[] = [];
  readonly #listeners = new Set<(line: string) => void>();

  write(line: string): void {
    this.#lines.push(line);
    for (const listener of this.#listeners) listener(line);
  }

  /** The last `count` lines, or all lines if `count` is negative. */
  last(count: number): readonly string[] {
    return count < 0 ? this.#lines : this.#lines.slice(this.#lines.length - Math.min(count, this.#lines.length));
  }

  /** Adds every new line to the queue until the returned function is called. */
  follow(queue: MessageQueue<string>): () => void {
    const listener = (line: string) => queue.put(line);
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
