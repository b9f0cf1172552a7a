import type { ValueRule } from './value-rule.ts';

const units = { Mi: 1, Gi: 1024, Ti: 1024 ** 2 };

/** Memory, or room on a disk. */
export function amount(standard: string, least: `${number}${keyof typeof units}`): ValueRule {
  const mebibytes = Number.parseInt(least, 10) * units[least.slice(-2) as keyof typeof units];
  const forms = Object.entries(units).map(([unit, size]) => `(${numbersFrom(Math.ceil(mebibytes / size))})${unit}`);
  return {
    standard: () => standard,
    allowed: () => `an amount such as ${standard}, and not below ${least}`,
    schema: () => ({ type: 'string', pattern: `^(${forms.join('|')})$` }),
  };
}

/** In a template: how many Mi this value is. */
export function mebibytesOf(value: string): string {
  const sizes = Object.entries(units).map(([unit, size]) => `"${unit}" ${size}`);
  return `(mul (regexFind "^[0-9]+" .Values.${value}) (get (dict ${sizes.join(' ')}) (trunc -2 .Values.${value})))`;
}

/** A schema compares no amounts. As a pattern: the number itself, those with a higher digit somewhere, and longer ones up to six digits. */
function numbersFrom(least: number): string {
  const text = String(least);
  const higher = text
    .split('')
    .flatMap((digit, at) =>
      digit === '9' ? [] : `${text.slice(0, at)}[${Number(digit) + 1}-9]${'\\d'.repeat(text.length - at - 1)}`,
    );
  return [text, ...higher, `[1-9]\\d{${text.length},5}`].join('|');
}
