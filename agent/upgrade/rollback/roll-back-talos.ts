import { defineFault, faultFrom } from '../../../core/fault.ts';
import type { Journal } from '../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { systemName, systemOf } from '../../../rack/machines/upgrade-target.ts';
import { forgetSteps } from '../../../rack/memory/forget-steps.ts';
import { rollbackStepId } from '../../../rack/memory/machine-history.ts';
import { readBootEntries } from '../../../talos/index.ts';
import { forfeitEtcdLeadership } from '../../disruption/forfeit-leadership.ts';
import type { RollbackRoute } from './rollback-route.ts';

const rollbackHadNoEffect = defineFault<{ name: string; runs: string }>('agent/rolled-back-in-vain', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, runs }) => `${name} was rolled back and rebooted, but still boots ${runs}`,
  state: () => 'The machine is running and still cordoned.',
  remedy: ({ name }) =>
    `Check the boot menu on its console. If it has another entry, select it, then run rackwright rollback ${name} again.`,
});

export const noPreviousVersion = defineFault<{ name: string }>('agent/no-previous-version', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `${name} has no previous Talos version on its disk`,
  state: ({ name }) => `${name} was not rebooted.`,
  remedy: () =>
    'Check the machine name. To install another version, set talos.version and run rackwright upgrade. If another tool upgraded it, add --override previous-version=REASON.',
});

/** What the step's check passes to its gates and to `apply`. */
export interface RollbackState {
  readonly observation: TalosObservation;
  /** The other boot entry is already the default, so only a reboot is needed. */
  readonly isSwitched: boolean;
}

export interface RollBackTalosOptions {
  readonly entry: MachineSpec;
  readonly route: RollbackRoute;
  readonly journal: Pick<Journal, 'pastOf' | 'append'>;
  readonly find: FindMachine;
  readonly talos: ClusterAccess['talos'];
  readonly gates: readonly Gate<RollbackState>[];
}

/**
 * Switches the machine from its default boot entry to the other one. This rolls back an upgrade. If the previous
 * version was selected in the boot menu, it makes that entry the default, which Talos never does by itself.
 */
export function rollBackTalos({ entry, route, journal, find, talos, gates }: RollBackTalosOptions): Step {
  const { name, role } = entry;
  const { from, to } = route;
  return defineStep<RollbackState>({
    id: rollbackStepId(name),
    title:
      from.name === to?.name
        ? `Make Talos ${from.name} the boot default of ${name}, and reboot`
        : `Roll back ${name} from Talos ${from.name} to ${to?.name ?? 'its previous version'}`,
    machine: name,
    after: [],
    timeout: minutes(30),
    once: true,
    gates,
    async check(past, signal) {
      const observation = await find(entry, signal);
      const { mode, stage, bootMark, version } = observation;
      if (mode === 'maintenance') return blocked('is in maintenance mode and not running from its disk');
      if (stage === 'rebooting') return blocked(stage);
      const { booted, next = '' } = await talos(entry, (client) => readBootEntries(client, { signal }));
      const recorded = past.uncertain ? past.memory : undefined;
      const isSame = (one: string | undefined, other = '') => one?.toLowerCase() === other.toLowerCase();
      const runs = systemName(systemOf(observation));
      if (recorded !== undefined && recorded['bootMark'] !== bootMark) {
        const { away, to: wanted, runs: before } = recorded;
        // GRUB shows no boot entries, so compare what runs instead. Older journals have only the version.
        const hasChanged = before === undefined ? version !== recorded['version'] : runs !== before;
        const isRolledBack = away === '' ? hasChanged || runs === wanted : !isSame(next, away) && !isSame(booted, away);
        if (isRolledBack) return done;
        throw rollbackHadNoEffect({ name, runs: booted ?? runs });
      }
      const away = recorded?.['away'] ?? next;
      return todo(`runs ${booted ?? version}; its default boot entry is ${next === '' ? 'the same' : next}`, {
        // If an earlier run switched the entry and ended before the reboot, a second rollback would switch it back.
        found: { observation, isSwitched: away !== '' && !isSame(next, away) },
        memory: { bootMark, version, away, runs, to: to?.name ?? '' },
        untouched: true,
      });
    },
    apply: ({ isSwitched }, signal) =>
      talos(entry, async (client) => {
        if (role === 'controlplane') await forfeitEtcdLeadership(client, signal);
        if (isSwitched) {
          await client.reboot('DEFAULT', { signal });
          return;
        }
        await client.rollback({ signal }).catch(async (cause: unknown) => {
          if (faultFrom(cause).code !== 'talos/refused') throw cause;
          await forgetSteps(journal, [rollbackStepId(name)], 'Talos refused the rollback');
          throw noPreviousVersion({ name }, { cause });
        });
      }),
  });
}
