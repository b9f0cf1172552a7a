import type { ValueRule } from './value-rule.ts';

const units = { Mi: 1, Gi: 1024, Ti: 1024 ** 2 };

/** A memory or storage quantity. */
export function amount(standard: string, least: `${number}${keyof typeof units}`): ValueRule {
  const mebibytes = Number.parseInt(least, 10) * units[least.slice(-2) as keyof typeof units];
  const forms = Object.entries(units).map(([unit, size]) => `(${numbersFrom(Math.ceil(mebibytes / size))})${unit}`);
  return {
    standard: () => standard,
    allowed: () => `a quantity such as ${standard}, at least ${least}`,
    schema: () => ({ type: 'string', pattern: `^(${forms.join('|')})$` }),
  };
}

/** A template expression: this value in Mi. */
export function mebibytesOf(value: string, from = '.Values'): string {
  const sizes = Object.entries(units).map(([unit, size]) => `"${unit}" ${size}`);
  return `(mul (regexFind "^[0-9]+" ${from}.${value}) (get (dict ${sizes.join(' ')}) (trunc -2 ${from}.${value})))`;
}

/**
 * A pattern for numbers of at least `least`, because JSON Schema cannot compare quantities. It matches the number
 * itself, same-length numbers with a higher digit, and longer numbers up to six digits.
 */
function numbersFrom(least: number): string {
  const text = String(least);
  const higher = text
    .split('')
    .flatMap((digit, at) =>
      digit === '9' ? [] : `${text.slice(0, at)}[${Number(digit) + 1}-9]${'\\d'.repeat(text.length - at - 1)}`,
    );
  return [text, ...higher, `[1-9]\\d{${text.length},5}`].join('|');
}
