/** The subset of JSON Schema that values need. Helm evaluates `pattern` with Go's regexp, which has no lookahead. */
export interface ValueSchema {
  readonly type: 'string' | 'integer' | readonly ['string', 'integer'];
  readonly enum?: readonly (string | number)[];
  readonly pattern?: string;
  readonly not?: { readonly pattern: string };
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** Converts typed text to its value in a HelmRelease. */
export const typedValue = (text: string, { type }: ValueSchema): string | number =>
  type !== 'string' && /^[1-9]\d{0,8}$/.test(text) ? Number(text) : text;

/** Whether Helm would accept the typed text. */
export function fitsSchema(text: string, schema: ValueSchema): boolean {
  const { type, pattern = '', maxLength = Infinity, minimum = 0, maximum = Infinity } = schema;
  const value = typedValue(text, schema);
  if (schema.enum?.includes(value) === false) return false;
  if (typeof value === 'number') return value >= minimum && value <= maximum;
  if (schema.not !== undefined && new RegExp(schema.not.pattern).test(value)) return false;
  return type !== 'integer' && value.length <= maxLength && new RegExp(pattern).test(value);
}
