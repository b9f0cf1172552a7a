import type { Step } from './step.ts';

/** Tracks which steps hold a slot of a shared concurrency limit. */
export interface ConcurrencySlots {
  /**
   * Acquires a slot until `releaseSlot`; false if none is free. `isInProgress`: the step started earlier and always gets
   * one.
   */
  take(step: Step, isInProgress: boolean): boolean;
  releaseSlot(step: Step): void;
  /** The status message for a queued step. */
  reason(step: Step): string;
}

export function createConcurrencySlots(): ConcurrencySlots {
  const inProgress = new Map<string, Set<string>>();
  const sharing = (of: string) => {
    const found = inProgress.get(of) ?? new Set();
    inProgress.set(of, found);
    return found;
  };
  return {
    take({ id, turn }, isInProgress) {
      if (turn === undefined) return true;
      const those = sharing(turn.of);
      if (!those.has(id) && !isInProgress && those.size >= turn.limit) return false;
      those.add(id);
      return true;
    },
    releaseSlot({ id, turn }) {
      if (turn !== undefined) sharing(turn.of).delete(id);
    },
    reason: ({ turn }) => `queued: ${turn?.limit ?? 0} at a time`,
  };
}
