import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { interruptedMachine } from '../../../rack/memory/last-started.ts';
import { settingsStepId } from '../../../rack/memory/machine-history.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { upgradeFailureOf } from '../../disruption/cordon.ts';
import { listCordoned } from '../../disruption/list-cordoned.ts';
import { pendingVolumeChecks } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { isUpgradeInProgress } from '../talos/steps/upgrade-history.ts';
import type { ConfigTarget } from './config-plan.ts';
import { type ConfigState, configDifferences } from './inspect-config.ts';

/**
 * Selects the machines that need work. Machines that an earlier run left unfinished come first, even if their config is
 * current, because they have not been seen to stay healthy with it.
 */
export async function configTargets(
  rack: OpenRack,
  requestedMachines: readonly MachineSpec[],
  states: ReadonlyMap<string, Pick<ConfigState, 'differences'>>,
): Promise<readonly ConfigTarget[]> {
  const { journal, options } = rack;
  const drained = (await listCordoned(rack)).filter((node) => upgradeFailureOf(node) === undefined);
  const cordoned = [
    ...drained.map(({ metadata }) => metadata.name),
    ...pendingVolumeChecks(options.rackFile.spec, journal),
  ];
  const last = interruptedMachine(journal, settingsStepId);
  const targets = requestedMachines.map((entry) => ({
    entry,
    differences: states.get(entry.name)?.differences ?? [],
    isCordoned: cordoned.includes(entry.name) && !isUpgradeInProgress(journal, entry.name),
  }));
  const isUnfinished = ({ entry: { name }, isCordoned }: ConfigTarget) =>
    isCordoned || name === last || journal.pastOf(settingsStepId(name)).uncertain;
  return [
    ...targets.filter(isUnfinished),
    ...targets.filter((target) => !isUnfinished(target) && configDifferences(target.differences).length > 0),
  ];
}
