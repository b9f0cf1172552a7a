import { isMap, isSeq, type Node } from 'yaml';
import { textOf } from '../document/config-document.ts';
import type { ScalarShape, Shape } from '../document/field-shape.ts';

/**
 * Returns a canonical text for a scalar or an empty collection, equal for all spellings that Talos reads alike. Talos
 * re-encodes a config whenever it is patched, which adds zero values and rewrites numbers and durations.
 */
export function canonicalText(node: Node | null, shape: Shape | undefined): string {
  if (isMap(node)) return '{}';
  if (isSeq(node)) return '[]';
  const text = textOf(node);
  return (shape?.kind === 'scalar' ? canonicalScalar(text, shape) : undefined) ?? text;
}

/** Whether a field with this canonical text means the same as an absent field. */
export function isZeroValue(canonical: string, shape: Shape | undefined): boolean {
  if (shape === undefined || shape.isOptional) return false;
  if (shape.kind !== 'scalar') return canonical === (shape.kind === 'list' ? '[]' : '{}');
  return canonical === (shape.of === 'enum' ? shape.name : zeroScalars[shape.of]);
}

const zeroScalars: Partial<Record<ScalarShape['of'], string>> = {
  string: '',
  bytes: '',
  int: '0',
  float: '0',
  bool: 'false',
  duration: '0s',
};

function canonicalScalar(text: string, { of }: ScalarShape): string | undefined {
  if (of === 'bool')
    return /^(true|yes|on|y)$/i.test(text) ? 'true' : /^(false|no|off|n)$/i.test(text) ? 'false' : undefined;
  if (of === 'duration') return canonicalDuration(text);
  if (of !== 'int') return undefined;
  // As in Go, a leading zero means octal.
  const digits = text.replaceAll('_', '').replace(/^0(?=[0-7]+$)/, '0o');
  return /^(-?\d+|0o[0-7]+|0x[\da-f]+|0b[01]+)$/i.test(digits) ? String(BigInt(digits)) : undefined;
}

const nanosecondsPer: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 6e10,
  h: 3.6e12,
};

/** Converts a Go duration such as `1m30s` to seconds. */
function canonicalDuration(text: string): string | undefined {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) return undefined;
  const total = parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (nanosecondsPer[unit] ?? 0), 0);
  return `${Math.round(total) / 1e9}s`;
}
