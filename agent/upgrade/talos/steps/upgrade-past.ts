import type { Journal } from '../../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { systemName, systemOf } from '../../../../rack/machines/upgrade-target.ts';
import { lastStarted } from '../../../../rack/memory/last-started.ts';
import { installStepId, rollbackStepId, upgradeStepId } from '../../../../rack/memory/machine-past.ts';
import type { WantedSystem } from '../../../../talos/index.ts';
import { uncordonStepId } from '../../../disruption/cordon.ts';

type Past = Pick<Journal, 'pastOf' | 'entries'>;

/**
 * A machine was told to take a new system, and was not given back to the cluster since. That the new one has answered is not the end of it:
 * Talos may still go back until it has been ready.
 */
export function isOnTrial(journal: Past, name: string): boolean {
  const upgrade = upgradeStepId(name);
  const { uncertain, confirmed } = journal.pastOf(upgrade);
  const ends = [uncordonStepId(name), rollbackStepId(name), installStepId(name)];
  return uncertain || (confirmed && lastStarted(journal, [upgrade, ...ends]) === upgrade);
}

/** Its new system has answered, and now it runs again what it ran before. */
export function hasGoneBack(journal: Past, name: string, observation: TalosObservation): boolean {
  const { confirmed, memory } = journal.pastOf(upgradeStepId(name));
  return confirmed && memory?.['runs'] === systemName(systemOf(observation)) && isOnTrial(journal, name);
}

/** What a machine ran when it was told to take a new system; `undefined` unless the end of that is still open. */
export function systemBefore(journal: Past, name: string): WantedSystem | undefined {
  const { version, entry } = journal.pastOf(upgradeStepId(name)).memory ?? {};
  return version !== undefined && isOnTrial(journal, name) ? { version, entry } : undefined;
}
