import { Fault } from '../../../core/fault.ts';
import { resourceKinds, type TalosClient } from '../../../talos/index.ts';
import type { Difference, DriftAction } from './difference.ts';

/**
 * Reads the active machine config (`undefined` while it is unavailable). With `id: 'persistent'`, reads the config for
 * the next boot (`undefined` if none was saved since the last boot).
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
 * Dry-runs the config to learn whether Talos up to 1.13 can apply it without a reboot; newer versions always can. Only
 * TRY mode has no side effect. Any other mode, even as a dry run, cancels the rollback of a pending try-mode config, so
 * a config that locks the machine out would stay. Fault `talos/refused` if Talos rejects the config.
 */
export async function dryRunConfig(
  config: string,
  differences: readonly Difference[],
  client: Pick<TalosClient, 'applyConfiguration'>,
  options: { readonly signal: AbortSignal },
): Promise<readonly Difference[]> {
  const has = (closing: DriftAction) => differences.some(({ takes }) => takes === closing);
  if (!has('apply') || has('install')) return differences;
  try {
    await client.applyConfiguration({ config, mode: 'TRY', dryRun: true }, options);
    return differences;
  } catch (thrown) {
    if (!(thrown instanceof Fault) || thrown.code !== 'talos/refused') throw thrown;
    const needsReboot = thrown.message.includes("can't be applied in immediate mode");
    if (!needsReboot && !has('upgrade')) throw thrown;
    const [takes, because] = needsReboot
      ? (['reboot', 'this Talos version needs a reboot to apply some of the changes'] as const)
      : (['upgrade', 'the running Talos version does not support all of the changes'] as const);
    return differences.map((one) => (one.takes === 'apply' ? { ...one, takes, because } : one));
  }
}
