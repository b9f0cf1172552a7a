import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../rack/machines/choosing/find-machine.ts';
import { rollbackStepId } from '../../../rack/memory/machine-past.ts';
import { readBootEntries } from '../../../talos/index.ts';
import { handOver } from '../../disruption/forfeit-leadership.ts';

const sameAgain = defineFault<{ name: string; runs: string }>('agent/rolled-back-in-vain', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, runs }) => `${name} was rolled back, has booted, and still takes ${runs}`,
  state: () => 'It runs, and pods may not be sent to it yet.',
  remedy: ({ name }) =>
    `See at its console which entries the boot menu has. If there is another one, pick it, then run rackwright rollback ${name} again.`,
});

/** What the check found out for the gates and the effect. */
export interface SystemToLeave {
  readonly observation: TalosObservation;
  /** The other system is the default already, and only has to be booted. */
  readonly isSwitched: boolean;
}

export interface RollBackSystem {
  readonly entry: MachineSpec;
  readonly after: readonly string[];
  readonly find: FindMachine;
  readonly talos: ClusterAccess['talos'];
  readonly gates: readonly Gate<SystemToLeave>[];
}

/**
 * The machine takes its other system, and not the one any more that is its default now. That is the way back from an upgrade; where
 * somebody has picked the old system in the boot menu, it makes that the default, which Talos itself never does.
 */
export function rollBackSystem({ entry, after, find, talos, gates }: RollBackSystem): Step {
  const { name, role } = entry;
  return defineStep<SystemToLeave>({
    id: rollbackStepId(name),
    title: `${name} boots its other system`,
    machine: name,
    after,
    timeout: minutes(30),
    once: true,
    gates,
    async check(past, signal) {
      const observation = await find(entry, signal);
      const { mode, stage, bootMark, version } = observation;
      if (mode === 'maintenance') return blocked('is in maintenance mode, and has no system on its disk that it runs');
      if (stage === 'rebooting') return blocked(stage);
      const { booted, next = '' } = await talos(entry, (client) => readBootEntries(client, { signal }));
      const told = past.uncertain ? past.memory : undefined;
      const isSame = (one: string | undefined, other = '') => one?.toLowerCase() === other.toLowerCase();
      if (told !== undefined && told['bootMark'] !== bootMark) {
        // Without UEFI nobody tells entries apart, and the version has to do.
        const isThere = told['away'] === '' ? version !== told['version'] : !isSame(next, told['away']);
        if (isThere && (told['away'] === '' || !isSame(booted, told['away']))) return done;
        throw sameAgain({ name, runs: booted ?? version });
      }
      const away = told?.['away'] ?? next;
      return todo(`runs ${booted ?? version}, and its next boot takes ${next === '' ? 'the same' : next}`, {
        // It was switched already, and the run ended before it booted: once more would switch it back.
        found: { observation, isSwitched: away !== '' && !isSame(next, away) },
        memory: { bootMark, version, away },
        untouched: true,
      });
    },
    apply: ({ isSwitched }, signal) =>
      talos(entry, async (client) => {
        if (role === 'controlplane') await handOver(client, signal);
        if (isSwitched) await client.reboot('DEFAULT', { signal });
        else await client.rollback({ signal });
      }),
  });
}
