import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { brokenOffAt } from '../../../rack/memory/last-started.ts';
import { settingsStepId } from '../../../rack/memory/machine-past.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { failureOf } from '../../disruption/cordon.ts';
import { askCordoned } from '../../disruption/list-cordoned.ts';
import { unseenReturns } from '../../disruption/volumes/volumes-after-return.ts';
import { isOnTrial } from '../talos/steps/upgrade-past.ts';
import { type SettingsLook, settingsIn } from './look-at-settings.ts';
import type { SettingsWay } from './settings-plan.ts';

/**
 * Selects the machines that need work. Machines that an earlier run left unfinished come first, even if their config is
 * current, because they have not been seen to stay healthy with it.
 */
export async function settingsWays(
  rack: OpenRack,
  asked: readonly MachineSpec[],
  looks: ReadonlyMap<string, Pick<SettingsLook, 'differences'>>,
): Promise<readonly SettingsWay[]> {
  const { journal, options } = rack;
  const emptied = (await askCordoned(rack)).filter((node) => failureOf(node) === undefined);
  const cordoned = [...emptied.map(({ metadata }) => metadata.name), ...unseenReturns(options.rackFile.spec, journal)];
  const last = brokenOffAt(journal, settingsStepId);
  const ways = asked.map((entry) => ({
    entry,
    differences: looks.get(entry.name)?.differences ?? [],
    isCordoned: cordoned.includes(entry.name) && !isOnTrial(journal, entry.name),
  }));
  const isOpen = ({ entry: { name }, isCordoned }: SettingsWay) =>
    isCordoned || name === last || journal.pastOf(settingsStepId(name)).uncertain;
  return [...ways.filter(isOpen), ...ways.filter((way) => !isOpen(way) && settingsIn(way.differences).length > 0)];
}
