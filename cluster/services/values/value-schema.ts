/** As much of JSON Schema as values need. Helm reads a `pattern` as Go does, which never looks ahead. */
export interface ValueSchema {
  readonly type: 'string' | 'integer' | readonly ['string', 'integer'];
  readonly enum?: readonly (string | number)[];
  readonly pattern?: string;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
}

/** What was typed, as it stands among the values of a release. */
export const typedValue = (text: string, { type }: ValueSchema): string | number =>
  type !== 'string' && /^[1-9]\d{0,8}$/.test(text) ? Number(text) : text;

/** Whether Helm would take what was typed. */
export function fitsSchema(text: string, schema: ValueSchema): boolean {
  const { type, pattern = '', maxLength = Infinity, minimum = 0, maximum = Infinity } = schema;
  const value = typedValue(text, schema);
  if (schema.enum?.includes(value) === false) return false;
  if (typeof value === 'number') return value >= minimum && value <= maximum;
  return type !== 'integer' && value.length <= maxLength && new RegExp(pattern).test(value);
}
