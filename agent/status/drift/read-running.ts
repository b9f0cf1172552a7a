import { Fault } from '../../../core/fault.ts';
import { resourceKinds, type TalosClient } from '../../../talos/index.ts';
import type { Closing, Difference } from './difference.ts';

/**
 * The config that a machine uses, `undefined` while it does not show it; or the one of its next boot, `undefined` when none was kept
 * since its last one.
 */
export async function readConfig(
  client: Pick<TalosClient, 'cosiGet'>,
  { id = 'v1alpha1', ...options }: { readonly signal: AbortSignal; readonly id?: 'v1alpha1' | 'persistent' },
): Promise<string | undefined> {
  const { machineConfigs } = resourceKinds;
  const found = await client.cosiGet({ ...machineConfigs, id }, options);
  return found === undefined ? undefined : machineConfigs.spec.parse(found.spec);
}

/**
 * Asks Talos up to 1.13 whether it takes on a config while it runs; newer ones take on every one. Only the mode TRY asks without a
 * trace: any other one ends the trial of a config that is under way, also in a dry run, and what locks a machine out would stay.
 * Fault `talos/refused` for a config that it would not take at all.
 */
export async function askTalos(
  config: string,
  differences: readonly Difference[],
  client: Pick<TalosClient, 'applyConfiguration'>,
  options: { readonly signal: AbortSignal },
): Promise<readonly Difference[]> {
  const has = (closing: Closing) => differences.some(({ takes }) => takes === closing);
  if (!has('apply') || has('install')) return differences;
  try {
    await client.applyConfiguration({ config, mode: 'TRY', dryRun: true }, options);
    return differences;
  } catch (thrown) {
    if (!(thrown instanceof Fault) || thrown.code !== 'talos/refused') throw thrown;
    const isLate = thrown.message.includes("can't be applied in immediate mode");
    if (!isLate && !has('upgrade')) throw thrown;
    const [takes, because] = isLate
      ? (['reboot', 'this Talos takes on some of it only when it boots'] as const)
      : (['upgrade', 'the Talos that runs does not know all of it'] as const);
    return differences.map((one) => (one.takes === 'apply' ? { ...one, takes, because } : one));
  }
}
