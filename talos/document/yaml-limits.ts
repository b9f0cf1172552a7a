/** Limits for every YAML file that an operator writes. They are documented in docs/rack-file.md. */
export const yamlLimits = {
  bytes: 8 * 1024 * 1024,
  depth: 100,
  /** Keys and values that aliases may add. */
  aliasedNodes: 1_000_000,
} as const;

/** Text that cannot be read as YAML. The message never quotes a value. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
  readonly offset: number;

  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

export const tooDeep = (offset: number): YamlError =>
  new YamlError(offset, `is nested more than ${yamlLimits.depth} levels deep`);
