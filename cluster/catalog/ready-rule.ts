/** When an object of this kind is ready: a condition is True, or a field has the given value. */
export type ReadyRule = { readonly apiVersion: string; readonly kind: string } & (
  | { readonly condition: string }
  | { readonly field: string; readonly is: string | true }
);

/** Converts a rule to a CEL expression for a Kustomization's `healthCheckExprs`. */
export const celOf = (rule: ReadyRule): string =>
  'condition' in rule
    ? // `filter` with `all` would be true for an object that has no such condition yet.
      `status.conditions.exists(c, c.type == '${rule.condition}' && c.status == 'True')`
    : `${rule.field} == ${rule.is === true ? 'true' : `'${rule.is}'`}`;
