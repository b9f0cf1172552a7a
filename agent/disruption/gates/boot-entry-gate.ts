import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop, wait } from '../../../core/plan/gate.ts';
import { type BootEntries, nextBootEntryDiffers } from '../../../talos/index.ts';

const wrongDefaultEntry = defineFault<{ name: string; booted: string; next: string }>('agent/other-system-next', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, booted, next }) => `${name} booted ${booted}, but its default boot entry is ${next}`,
  state: () =>
    'Nothing was changed. An upgrade now would delete the running Talos image; if the other image is broken, the machine could not boot.',
  remedy: ({ name }) =>
    `Another image was written and never booted, or the machine fell back. Make the running version the default with rackwright rollback ${name}, then run the same command again.`,
});

interface BootState {
  readonly entries: BootEntries;
  /** This upgrade wrote the other image, which has not been booted yet. */
  readonly isWritten: boolean;
}

/**
 * Requires the default boot entry to be the running one, unless this upgrade has just written the other image. Talos'
 * own fallback is too weak to rely on.
 */
export const bootEntryGate = (name: string): Gate<BootState> => ({
  id: 'boot-entry',
  title: 'The default boot entry is the running Talos version',
  hint: 'Talos drops the fallback entry once the machine is ready. Run rackwright describe machine to see what it is waiting for.',
  isFinal: true,
  async check({ entries, isWritten }) {
    const { booted = '', next = '', fallback } = entries;
    if (!isWritten && nextBootEntryDiffers(entries)) return stop(wrongDefaultEntry({ name, booted, next }));
    if (!isWritten && fallback !== undefined)
      return wait(`the previous upgrade is not complete: ${fallback} is still the fallback entry`);
    return pass;
  },
});
