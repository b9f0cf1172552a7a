import type { Step } from './step.ts';

/** Tracks which steps hold a slot of a shared concurrency limit. */
export interface Turns {
  /**
   * Acquires a slot until `giveBack`; false if none is free. `isUnderWay`: the step started earlier and always gets
   * one.
   */
  take(step: Step, isUnderWay: boolean): boolean;
  giveBack(step: Step): void;
  /** The status message for a queued step. */
  reason(step: Step): string;
}

export function takeTurns(): Turns {
  const underWay = new Map<string, Set<string>>();
  const sharing = (of: string) => {
    const found = underWay.get(of) ?? new Set();
    underWay.set(of, found);
    return found;
  };
  return {
    take({ id, turn }, isUnderWay) {
      if (turn === undefined) return true;
      const those = sharing(turn.of);
      if (!those.has(id) && !isUnderWay && those.size >= turn.limit) return false;
      those.add(id);
      return true;
    },
    giveBack({ id, turn }) {
      if (turn !== undefined) sharing(turn.of).delete(id);
    },
    reason: ({ turn }) => `queued: ${turn?.limit ?? 0} at a time`,
  };
}
