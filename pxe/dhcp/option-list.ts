import type { DhcpOptions } from './dhcp-options.ts';

/**
 * An ordered list of options with unique codes. Linear search beats hashing here: normal messages have few options, and
 * none has more than 254. Values from a datagram are sliced lazily.
 */
export class OptionList implements DhcpOptions {
  readonly #source: Uint8Array;
  readonly #codes: number[] = [];
  readonly #values: (Uint8Array | undefined)[] = [];
  /** The start and end offsets in the source of values that have not been read yet. */
  readonly #offsets: number[] = [];

  constructor(source: Uint8Array = nothing) {
    this.#source = source;
  }

  get(code: number): Uint8Array | undefined {
    const at = this.#codes.indexOf(code);
    return at < 0 ? undefined : this.#valueAt(at);
  }

  has(code: number): boolean {
    return this.#codes.includes(code);
  }

  /** Sets an option. An existing code keeps its position. */
  set(code: number, value: Uint8Array): void {
    const at = this.#codes.indexOf(code);
    if (at < 0) this.#push(code, value, 0, 0);
    else this.#values[at] = value;
  }

  /** Adds a new option whose value is the source's bytes from `start` to `end`. */
  addFrom(code: number, start: number, end: number): void {
    this.#push(code, undefined, start, end);
  }

  delete(code: number): void {
    const at = this.#codes.indexOf(code);
    if (at < 0) return;
    this.#codes.splice(at, 1);
    this.#values.splice(at, 1);
    this.#offsets.splice(2 * at, 2);
  }

  forEach(each: (value: Uint8Array, code: number) => void): void {
    for (let at = 0; at < this.#codes.length; at += 1) each(this.#valueAt(at), this.#codes[at] ?? 0);
  }

  *[Symbol.iterator](): Generator<readonly [code: number, value: Uint8Array]> {
    for (const [at, code] of this.#codes.entries()) yield [code, this.#valueAt(at)];
  }

  #push(code: number, value: Uint8Array | undefined, start: number, end: number): void {
    this.#codes.push(code);
    this.#values.push(value);
    this.#offsets.push(start, end);
  }

  #valueAt(at: number): Uint8Array {
    const known = this.#values[at];
    if (known !== undefined) return known;
    const value = this.#source.subarray(this.#offsets[2 * at], this.#offsets[2 * at + 1]);
    this.#values[at] = value;
    return value;
  }
}

const nothing = new Uint8Array();
