import { defineFault } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { askGates, type Gate } from '../../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../../core/plan/step.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import { runsTarget, systemName, systemOf } from '../../../../rack/machines/upgrade-target.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-past.ts';
import { type BootEntries, isOtherNext, readBootEntries } from '../../../../talos/index.ts';
import { handOver } from '../../../disruption/forfeit-leadership.ts';
import { hasLifecycle } from '../release/talos-age.ts';
import { findReturning, isLeaving, noteFallback, type WatchReturn } from './watch-return.ts';

const bootHeld = defineFault<{ name: string; reason: string }>('agent/boot-held', {
  kind: 'environment',
  title: ({ name, reason }) => `${name} has its new system, and may not boot it now: ${reason}`,
  state: ({ name }) => `${name} runs as before. Its next boot takes the new system.`,
  remedy: () => 'Mend what is named, and run the same command again.',
});

/** What the check found out for the effect. */
export interface SystemToReplace {
  readonly observation: TalosObservation;
  readonly entries: BootEntries;
  /** An earlier start has written the new system already, and it waits for its boot. */
  readonly isWritten: boolean;
}

export interface ReplaceSystem extends WatchReturn {
  readonly after: readonly string[];
  readonly talos: ClusterAccess['talos'];
  /** Tells other computers what the machine is, before anything is written. */
  readonly markBegun: (observation: TalosObservation, signal: AbortSignal) => Promise<void>;
  readonly gates: readonly Gate<SystemToReplace>[];
  /** Asked once more between writing and booting: an installer takes its time. */
  readonly lastGates: readonly Gate<SystemToReplace>[];
  /** Whether the new system of a machine has answered before, and this is the old one again. */
  readonly hasGoneBack: (name: string, observation: TalosObservation) => boolean;
}

/**
 * The new system is written beside the one that runs and booted at once: one that lies there written could be booted by any
 * power cut, and a second upgrade before that boot can delete the system that runs. Whether a start of it had an effect is
 * told by the boot entries. A machine that comes back with the old system stays as it is until somebody has looked.
 */
export function replaceSystem(options: ReplaceSystem): Step {
  const { entry, target, after, find, talos, gates, lastGates, hasGoneBack, markBegun } = options;
  const { name } = entry;
  const findTold = findReturning(options);
  return defineStep<SystemToReplace>({
    id: upgradeStepId(name),
    title: `${name} runs Talos ${systemName(target)}`,
    machine: name,
    after,
    timeout: minutes(45),
    once: true,
    gates,
    async check(past, signal) {
      const observation = await (past.uncertain ? findTold : find)(entry, signal);
      const { mode, stage, bootMark } = observation;
      if (mode === 'maintenance') return blocked('is in maintenance mode, and no machine of the cluster');
      if (runsTarget(observation, target)) return done;
      if (isLeaving(observation)) return blocked(stage);
      const hasBooted = past.uncertain && past.memory?.['bootMark'] !== bootMark;
      if (hasBooted || hasGoneBack(name, observation)) throw await noteFallback(options, observation);
      const runs = systemName(systemOf(observation));
      const entries = await talos(entry, (client) => readBootEntries(client, { signal }));
      // Without boot entries nobody can tell; the installer writes the same system once more then.
      const isWritten = past.uncertain && isOtherNext(entries);
      return todo(isWritten ? 'its new system waits to be booted' : `runs ${runs}`, {
        found: { observation, entries, isWritten },
        memory: { bootMark, runs, version: observation.version, entry: entries.booted ?? '' },
        untouched: true,
      });
    },
    apply: (found, signal) =>
      talos(entry, async (client) => {
        const { observation, isWritten } = found;
        await markBegun(observation, signal);
        const isWhole = !hasLifecycle(observation.version);
        if (!isWritten && !isWhole) {
          await client.lifecycleUpgrade({ image: target.image, from: 'system' }, { signal });
          const answer = await askGates(lastGates, { ...found, isWritten: true }, signal);
          if (answer.kind !== 'pass')
            throw answer.kind === 'stop' ? answer.fault : bootHeld({ name, reason: answer.reason });
        }
        if (entry.role === 'controlplane') await handOver(client, signal);
        // An old Talos writes and boots in one; what it has written already only has to be booted.
        if (!isWritten && isWhole) await client.upgrade({ image: target.image }, { signal });
        else await client.reboot('DEFAULT', { signal });
      }),
  });
}
