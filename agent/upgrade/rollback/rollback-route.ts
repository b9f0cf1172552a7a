import type { KubeObject } from '../../../cluster/index.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { systemName, systemOf } from '../../../rack/machines/upgrade-target.ts';
import { lastStarted } from '../../../rack/memory/last-started.ts';
import { installStepId, rollbackStepId, upgradeStepId } from '../../../rack/memory/machine-history.ts';
import {
  type BootEntries,
  findContract,
  hasBootEntries,
  nextBootEntryDiffers,
  type TalosContract,
} from '../../../talos/index.ts';
import { hasFallenBack, hasStartedInThisBoot } from '../../disruption/upgrade-started-annotation.ts';
import { minorNumber } from '../talos/release/talos-version.ts';
import { pendingImageOf, pendingImageUnknown } from '../talos/steps/pending-image.ts';

export interface TalosSystem {
  readonly version: string;
  /** The version with its schematic, as `systemName` formats it. */
  readonly name: string;
}

export interface RollbackRoute {
  readonly from: TalosSystem;
  /** `undefined` if the journal has no upgrade to the running system. Talos does not report its other slot. */
  readonly to: TalosSystem | undefined;
  /** The previous system is the default again, by a fallback or a rollback. Another would select the failed one. */
  readonly isBack: boolean;
  /** The machine still runs the version that was installed on its wiped disk, so its other slot is empty. */
  readonly isNeverUpgraded?: boolean;
}

interface MachineState {
  readonly observation: TalosObservation;
  readonly entries: BootEntries;
  /** Its annotations show an unfinished upgrade from any computer. Absent if Kubernetes is unreachable. */
  readonly node: KubeObject | undefined;
}

/** Determines what a rollback of this machine boots. Fault `agent/install-outcome-unknown`. */
export function rollbackRoute(
  journal: Pick<Journal, 'pastOf' | 'entries'>,
  name: string,
  { observation, entries, node }: MachineState,
): RollbackRoute {
  const from = { version: observation.version, name: systemName(systemOf(observation)) };
  const upgrade = upgradeStepId(name);
  const isUpgraded = lastStarted(journal, [upgrade, installStepId(name)]) === upgrade;
  const isUpgradeVisible =
    nextBootEntryDiffers(entries) || hasStartedInThisBoot(node, observation) || hasFallenBack(node, observation);
  if (!isUpgraded && !isUpgradeVisible && journal.pastOf(installStepId(name)).memory?.['version'] === from.version)
    return { from, to: undefined, isBack: false, isNeverUpgraded: true };
  const memory = isUpgraded ? journal.pastOf(upgrade).memory : undefined;
  const { runs, version, entry, target = from.name } = memory ?? {};
  const isInProgress = journal.pastOf(rollbackStepId(name)).uncertain;
  // Another computer may have upgraded the machine since.
  const isCurrent = runs === from.name || from.name === target || from.name.startsWith(`${target} `);
  const to = runs !== undefined && version !== undefined && isCurrent ? { version, name: runs } : undefined;
  if (hasBootEntries(entries)) {
    const isBack = !isInProgress && entries.next.toLowerCase() === entry?.toLowerCase();
    const keepsRunning = isBack || (!isInProgress && nextBootEntryDiffers(entries));
    return { from, to: keepsRunning ? from : to, isBack };
  }
  const pending = pendingImageOf(memory, observation) ?? (hasStartedInThisBoot(node, observation) ? 'unknown' : 'none');
  if (pending === 'unknown') throw pendingImageUnknown({ name });
  const isBack = !isInProgress && pending === 'none' && (to?.name === from.name || hasFallenBack(node, observation));
  return { from, to: isBack ? from : to, isBack };
}

/** The older minor that the rollback boots, if it does. If the previous version is unknown, that may be the case. */
export function olderMinorOf({ from, to }: RollbackRoute): TalosContract | undefined {
  const version = to?.version ?? `v1.${minorNumber(from.version) - 1}.0`;
  return minorNumber(version) < minorNumber(from.version) ? findContract(version) : undefined;
}
