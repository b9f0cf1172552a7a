import { defineFault } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import type { Memory } from '../../../../core/plan/step.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-history.ts';

/**
 * Whether the installer has run during a machine's current boot. GRUB does not show its default slot, so the upgrade
 * step journals this. Both the installer and a rollback switch away from the default slot, whichever is running: a
 * second installer run would overwrite the running version.
 */
export type PendingImage = 'none' | 'unknown' | 'written';

/** Reads the state from the upgrade step's memory. Returns `undefined` if that has none for this boot. */
export function pendingImageOf(
  memory: Memory | undefined,
  { bootMark }: Pick<TalosObservation, 'bootMark'>,
): PendingImage | undefined {
  return memory?.['bootMark'] === bootMark ? (memory['image'] as PendingImage | undefined) : undefined;
}

export const pendingImageUnknown = defineFault<{ name: string }>('agent/install-outcome-unknown', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name }) => `The installer was started on ${name}, and its outcome is unknown`,
  state: ({ name }) =>
    `${name} still runs the previous version. It boots with GRUB, where a second installer run could overwrite that version.`,
  remedy: ({ name }) =>
    `Wait a few minutes for the installer to end. Then, on the computer that started it, run rackwright upgrade --retry ${upgradeStepId(name)}, which only reboots the machine; or reboot it with talosctl. If it returns on the previous version, retry again.`,
});
