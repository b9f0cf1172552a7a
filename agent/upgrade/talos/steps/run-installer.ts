import { faultFrom } from '../../../../core/fault.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import type { PendingImage } from './pending-image.ts';

/** The installer logs this right before it changes GRUB's default slot. */
const switchesSlot = /writing \S*grub\.cfg/;

/** Runs the installer, and records before and after it whether a new image is waiting for a reboot. */
export async function runInstaller(
  client: Pick<TalosClient, 'lifecycleUpgrade'>,
  { image, record }: { readonly image: string; readonly record: (state: PendingImage) => Promise<void> },
  signal: AbortSignal,
): Promise<void> {
  const output: string[] = [];
  await record('unknown');
  try {
    await client.lifecycleUpgrade({ image, from: 'system', onLine: (line) => output.push(line) }, { signal });
  } catch (thrown) {
    const { code } = faultFrom(thrown);
    const hasEnded = code === 'talos/not-found' || code === 'talos/installer-failed';
    if (hasEnded && !output.some((line) => switchesSlot.test(line))) await record('none');
    throw thrown;
  }
  await record('written');
}
