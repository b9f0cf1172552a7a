import type { ClassSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';

export interface SelectorClass {
  readonly name: string;
  readonly of: ClassSpec;
  readonly selector: string;
  /** Number of machines still needed to reach `count`. */
  readonly open: number;
}

/** Lists the classes that have a selector, in rack file order. */
export const selectorClasses = ({ classes = {}, machines }: RackSpec): readonly SelectorClass[] =>
  Object.entries(classes).flatMap(([name, of]) => {
    if (of.selector === undefined) return [];
    const chosen = machines.filter((one) => one.isChosen === true && one.class === name).length;
    return [{ name, of, selector: of.selector, open: (of.count ?? 0) - chosen }];
  });
