import type { Machine } from '../../../core/machines/machine.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { plural } from '../../../core/values/plural.ts';
import { evaluateClassSelector } from './class-selector.ts';
import { selectorClasses } from './selector-classes.ts';

export type ClassMatch =
  | { readonly kind: 'none' }
  | { readonly kind: 'one'; readonly name: string }
  /** The machine matches several classes, so its class is ambiguous. */
  | { readonly kind: 'several'; readonly names: readonly string[] }
  /** The machine may match this class, but a fact that the selector needs is missing. */
  | { readonly kind: 'unknown'; readonly name: string; readonly why: string };

/** Finds the class whose selector matches a machine that has no entry in the rack file. Full classes count too. */
export function matchClass(machine: Machine, spec: RackSpec): ClassMatch {
  const evaluated = selectorClasses(spec).map(({ name, selector }) => ({
    name,
    fit: evaluateClassSelector(selector, machine),
  }));
  const [first, ...more] = evaluated.filter(({ fit }) => fit.kind === 'fits').map(({ name }) => name);
  if (first !== undefined && more.length > 0) return { kind: 'several', names: [first, ...more] };
  for (const { name, fit } of evaluated) if (fit.kind === 'unknown') return { kind: 'unknown', name, why: fit.why };
  return first === undefined ? { kind: 'none' } : { kind: 'one', name: first };
}

/** Whether a machine without an entry could still be selected by a class that is not full. */
export function canBeSelectedByClass(machine: Machine, spec: RackSpec): boolean {
  const open = selectorClasses(spec).filter((one) => one.open > 0);
  if (open.length === 0) return false;
  const verdict = matchClass(machine, spec);
  return verdict.kind === 'unknown' || (verdict.kind === 'one' && open.some(({ name }) => name === verdict.name));
}

/** Explains why a machine without an entry in the rack file is left alone. */
export function explainUnassigned(machine: Machine, spec: RackSpec): string {
  const classes = selectorClasses(spec);
  if (classes.length === 0) return 'it is not in the rack file';
  const verdict = matchClass(machine, spec);
  switch (verdict.kind) {
    case 'none':
      return 'it is not in the rack file and matches no class';
    case 'several':
      return `it matches the classes ${verdict.names.join(' and ')}, but must match only one`;
    case 'unknown':
      return `it is not yet known whether it matches class ${verdict.name}: ${verdict.why}`;
    case 'one': {
      const { open = 0, of } = classes.find(({ name }) => name === verdict.name) ?? {};
      return open > 0
        ? `it matches class ${verdict.name}, which is assigned once exactly ${plural(open, 'machine matches', 'machines match')}`
        : `it matches class ${verdict.name}, which is full (count: ${String(of?.count)})`;
    }
  }
}
