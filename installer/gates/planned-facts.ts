import type { CheckResult } from '../../core/plan/check-result.ts';
import type { Override } from '../preflight/override.ts';

/** The facts at planning time, which the operator has approved. Gates compare them with the current state. */
export interface PlannedFacts {
  readonly checks: readonly CheckResult[];
  readonly overrides: readonly Override[];
  /** The certificate fingerprint of each machine, by name. */
  readonly certificates: ReadonlyMap<string, string>;
  /** The contents of each disk that the plan writes, by machine name. */
  readonly contents: ReadonlyMap<string, string>;
}

/** The facts before any plan exists. They allow no write. */
export const nothingPlanned: PlannedFacts = {
  checks: [],
  overrides: [],
  certificates: new Map(),
  contents: new Map(),
};

const byMachine = new WeakMap<PlannedFacts['checks'], ReadonlyMap<string | undefined, readonly CheckResult[]>>();

/** One machine's checks. They are indexed once, because a large rack has tens of thousands. */
export function checksOf({ checks }: Pick<PlannedFacts, 'checks'>, name: string): readonly CheckResult[] {
  const index = byMachine.get(checks) ?? Map.groupBy(checks, ({ machine }) => machine);
  byMachine.set(checks, index);
  return index.get(name) ?? [];
}
