import type { Journal } from '../../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { systemName, systemOf } from '../../../../rack/machines/upgrade-target.ts';
import { lastStarted } from '../../../../rack/memory/last-started.ts';
import { installStepId, rollbackStepId, upgradeStepId } from '../../../../rack/memory/machine-history.ts';
import type { BootMenuTarget } from '../../../../talos/index.ts';
import { uncordonStepId } from '../../../disruption/cordon.ts';

type History = Pick<Journal, 'pastOf' | 'entries'>;

/**
 * Whether a machine's upgrade was started and the node has not been returned to service since. A response from the new
 * version is not enough: Talos can still fall back until it has been ready.
 */
export function isUpgradeInProgress(journal: History, name: string): boolean {
  const upgrade = upgradeStepId(name);
  const { uncertain, confirmed } = journal.pastOf(upgrade);
  const ends = [uncordonStepId(name), rollbackStepId(name), installStepId(name)];
  return uncertain || (confirmed && lastStarted(journal, [upgrade, ...ends]) === upgrade);
}

/** Whether the machine responded on the new version and now runs the previous one again. */
export function hasGoneBack(journal: History, name: string, observation: TalosObservation): boolean {
  const { confirmed, memory } = journal.pastOf(upgradeStepId(name));
  return confirmed && memory?.['runs'] === systemName(systemOf(observation)) && isUpgradeInProgress(journal, name);
}

/**
 * Returns the version and boot entry that a machine had when its upgrade started, or `undefined` if no upgrade is
 * unfinished.
 */
export function versionBeforeUpgrade(journal: History, name: string): BootMenuTarget | undefined {
  const { version, entry } = journal.pastOf(upgradeStepId(name)).memory ?? {};
  return version !== undefined && isUpgradeInProgress(journal, name) ? { version, entry } : undefined;
}
