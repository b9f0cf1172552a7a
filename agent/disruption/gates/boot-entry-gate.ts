import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import { type BootEntries, isOtherNext } from '../../../talos/index.ts';

const brokenDefault = defineFault<{ name: string; booted: string; next: string }>('agent/other-system-next', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, booted, next }) => `${name} runs ${booted}, and its next boot takes ${next}`,
  state: () =>
    'Nothing was changed. An upgrade now would delete the system that runs, and with the other one broken the machine would have none.',
  remedy: ({ name }) =>
    `Somebody has written another system and not booted it, or the machine fell back. Go back to what runs with rackwright rollback ${name}, then run the same command again.`,
});

interface Found {
  readonly entries: BootEntries;
  /** The other system is ours and waits for its boot. */
  readonly isWritten: boolean;
}

/** The next boot takes what runs now, unless we have just written the other system: the way back of Talos is weak. */
export const bootEntryGate = (name: string): Gate<Found> => ({
  id: 'boot-entry',
  title: 'The next boot of a machine takes the system that runs',
  hint: 'Talos forgets the system before once the machine is ready: rackwright describe machine says what it waits for.',
  isFinal: true,
  async check({ entries, isWritten }) {
    const { booted = '', next = '', fallback } = entries;
    if (!isWritten && isOtherNext(entries)) return stop(brokenDefault({ name, booted, next }));
    if (!isWritten && fallback !== undefined)
      return wait(`its last upgrade is not complete: ${fallback} is kept to fall back to`);
    return pass;
  },
});
