import { CORE_SCHEMA, load } from 'js-yaml';

const maxCachedLength = 4096;

/**
 * Caches the parsed resource specs of one connection or pool. Repeated reads mostly return the same text, and YAML parsing
 * dominates their cost. An entry is evicted after two generations without use. The cache, including any sensitive
 * specs, is dropped with its owner.
 */
export class SpecCache {
  #young = new Map<string, unknown>();
  #old = new Map<string, unknown>();

  readonly #generationSize: number;

  /** The default is far more than the number of resources that one machine has at a time. */
  constructor(generationSize = 500) {
    this.#generationSize = generationSize;
  }

  has(text: string): boolean {
    return this.#young.has(text) || this.#old.has(text);
  }

  /** Parses YAML into a frozen value, since several resources share it. Throws on invalid YAML. */
  parse(text: string): unknown {
    if (this.#young.has(text)) return this.#young.get(text);
    const parsed = this.#old.has(text) ? this.#old.get(text) : freeze(parse(text));
    if (text.length > maxCachedLength) return parsed;
    if (this.#young.size >= this.#generationSize) [this.#young, this.#old] = [new Map<string, unknown>(), this.#young];
    this.#young.set(text, parsed);
    return parsed;
  }
}

/**
 * Uses a linear-time parser, because the text is untrusted. Aliases are rejected: Talos never writes them, and they let
 * a short text expand without bound.
 */
const parse = (text: string): unknown =>
  text.trim() === '' ? null : load(text, { schema: CORE_SCHEMA, maxAliases: 0, maxDepth: 64 });

function freeze(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  for (const inside of Object.values(value)) freeze(inside);
  return Object.freeze(value);
}
