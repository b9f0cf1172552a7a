import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { rollbackStepId } from '../../../rack/memory/machine-history.ts';
import { readBootEntries } from '../../../talos/index.ts';
import { forfeitEtcdLeadership } from '../../disruption/forfeit-leadership.ts';

const rollbackHadNoEffect = defineFault<{ name: string; runs: string }>('agent/rolled-back-in-vain', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, runs }) => `${name} was rolled back and rebooted, but still boots ${runs}`,
  state: () => 'The machine is running and still cordoned.',
  remedy: ({ name }) =>
    `Check the boot menu on its console. If it has another entry, select it, then run rackwright rollback ${name} again.`,
});

/** What the step's check passes to its gates and to `apply`. */
export interface RollbackState {
  readonly observation: TalosObservation;
  /** The other boot entry is already the default, so only a reboot is needed. */
  readonly isSwitched: boolean;
}

export interface RollBackTalosOptions {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly find: FindMachine;
  readonly talos: ClusterAccess['talos'];
  readonly gates: readonly Gate<RollbackState>[];
}

/**
 * Switches the machine from its default boot entry to the other one. This rolls back an upgrade. If the previous
 * version was selected in the boot menu, it makes that entry the default, which Talos never does by itself.
 */
export function rollBackTalos({ entry, after, find, talos, gates }: RollBackTalosOptions): Step {
  const { name, role } = entry;
  return defineStep<RollbackState>({
    id: rollbackStepId(name),
    title: `Roll back ${name} to the previous Talos version`,
    machine: name,
    after,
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
      if (recorded !== undefined && recorded['bootMark'] !== bootMark) {
        // Without UEFI there are no boot entries, so compare versions instead.
        const isRolledBack =
          recorded['away'] === '' ? version !== recorded['version'] : !isSame(next, recorded['away']);
        if (isRolledBack && (recorded['away'] === '' || !isSame(booted, recorded['away']))) return done;
        throw rollbackHadNoEffect({ name, runs: booted ?? version });
      }
      const away = recorded?.['away'] ?? next;
      return todo(`runs ${booted ?? version}; its default boot entry is ${next === '' ? 'the same' : next}`, {
        // If an earlier run switched the entry and ended before the reboot, a second rollback would switch it back.
        found: { observation, isSwitched: away !== '' && !isSame(next, away) },
        memory: { bootMark, version, away },
        untouched: true,
      });
    },
    apply: ({ isSwitched }, signal) =>
      talos(entry, async (client) => {
        if (role === 'controlplane') await forfeitEtcdLeadership(client, signal);
        if (isSwitched) await client.reboot('DEFAULT', { signal });
        else await client.rollback({ signal });
      }),
  });
}
