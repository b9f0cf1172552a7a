import { defineFault } from '../../../../core/fault.ts';
import type { Journal } from '../../../../core/journal/journal.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { evaluateGates, type Gate } from '../../../../core/plan/gate.ts';
import {
  blocked,
  defineStep,
  done,
  type Memory,
  type Step,
  type StepHistory,
  todo,
} from '../../../../core/plan/step.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import { runsTarget, systemName, systemOf } from '../../../../rack/machines/upgrade-target.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-history.ts';
import { type BootEntries, hasBootEntries, nextBootEntryDiffers, readBootEntries } from '../../../../talos/index.ts';
import { forfeitEtcdLeadership } from '../../../disruption/forfeit-leadership.ts';
import { hasLifecycleApi } from '../release/talos-version.ts';
import { type PendingImage, pendingImageOf, pendingImageUnknown } from './pending-image.ts';
import { runInstaller } from './run-installer.ts';
import { findRebooting, isShuttingDown, recordFallback, type WatchReboot } from './watch-reboot.ts';

const rebootBlocked = defineFault<{ name: string; reason: string }>('agent/boot-held', {
  kind: 'environment',
  title: ({ name, reason }) => `The new Talos image is written on ${name}, but it cannot reboot now: ${reason}`,
  state: ({ name }) => `${name} still runs the previous version. Its next boot will use the new image.`,
  remedy: () => 'Fix the problem above, then run the same command again.',
});

/** What the step's check passes to its gates and to `apply`. */
export interface UpgradeState {
  readonly observation: TalosObservation;
  readonly entries: BootEntries;
  /** An earlier attempt wrote the new image, which has not been booted yet. */
  readonly isWritten: boolean;
  /** What the step journals when it starts. */
  readonly memory: Memory;
}

export interface UpgradeMachineOptions extends WatchReboot {
  readonly after: readonly string[];
  readonly talos: ClusterAccess['talos'];
  /** Records the machine's current boot on its Node, for other computers, before anything is written. */
  readonly markStarted: (observation: TalosObservation, signal: AbortSignal) => Promise<void>;
  /** Whether the Node shows that an upgrade was started during this boot, on any computer. */
  readonly isMarked: (observation: TalosObservation, signal: AbortSignal) => Promise<boolean>;
  /** Pulls the installer image unless the machine has it. */
  readonly pullInstaller: (signal: AbortSignal) => Promise<void>;
  readonly journal: Pick<Journal, 'append'>;
  readonly gates: readonly Gate<UpgradeState>[];
  /** Evaluated again between writing the image and rebooting, because the installer takes a while. */
  readonly lastGates: readonly Gate<UpgradeState>[];
  /** Whether the machine responded on the new version and now runs the previous one again. */
  readonly hasGoneBack: (name: string, observation: TalosObservation) => boolean;
}

/**
 * Writes the new Talos image next to the running one and reboots at once. An image that is left written could be booted
 * by any power cut, and a second upgrade before that boot can delete the running image. The boot entries show whether
 * an earlier attempt had an effect; with GRUB the journal does. A machine that falls back to the previous version is left alone until the operator
 * has investigated.
 */
export function upgradeMachine(options: UpgradeMachineOptions): Step {
  const {
    entry,
    target,
    after,
    find,
    talos,
    gates,
    lastGates,
    hasGoneBack,
    markStarted,
    isMarked,
    pullInstaller,
    journal,
  } = options;
  const { name } = entry;
  const findAfterReboot = findRebooting(options);
  const isWrittenWithGrub = async (past: StepHistory, observation: TalosObservation, signal: AbortSignal) => {
    const recorded = pendingImageOf(past.memory, observation);
    const pending = recorded ?? ((await isMarked(observation, signal)) ? 'unknown' : 'none');
    // After `--retry` the step is no longer uncertain. A reboot is safe, whatever the installer did.
    const isRetried = !past.uncertain && past.memory?.['bootMark'] === observation.bootMark;
    if (pending === 'unknown' && !isRetried) throw pendingImageUnknown({ name });
    return pending !== 'none';
  };
  return defineStep<UpgradeState>({
    id: upgradeStepId(name),
    title: `Upgrade ${name} to Talos ${systemName(target)}`,
    machine: name,
    after,
    timeout: minutes(45),
    once: true,
    gates,
    async check(past, signal) {
      const observation = await (past.uncertain ? findAfterReboot : find)(entry, signal);
      const { mode, stage, bootMark } = observation;
      if (mode === 'maintenance') return blocked('is in maintenance mode and not part of the cluster');
      if (runsTarget(observation, target)) return done;
      if (isShuttingDown(observation)) return blocked(stage);
      const hasBooted = past.uncertain && past.memory?.['bootMark'] !== bootMark;
      if (hasBooted || hasGoneBack(name, observation)) throw await recordFallback(options, observation);
      const runs = systemName(systemOf(observation));
      const entries = await talos(entry, (client) => readBootEntries(client, { signal }));
      // Before 1.13, one call writes and reboots, so no image is left pending.
      const isJournaled = !hasBootEntries(entries) && hasLifecycleApi(observation.version);
      const isWritten = isJournaled
        ? await isWrittenWithGrub(past, observation, signal)
        : past.uncertain && nextBootEntryDiffers(entries);
      const memory = {
        bootMark,
        runs,
        version: observation.version,
        entry: entries.booted ?? '',
        target: systemName(target),
        ...(isJournaled ? { image: isWritten ? 'written' : 'none' } : {}),
      };
      return todo(isWritten ? 'new image written, reboot pending' : `runs ${runs}`, {
        found: { observation, entries, isWritten, memory },
        memory,
        untouched: true,
      });
    },
    apply: (found, signal) =>
      talos(entry, async (client) => {
        const { observation, isWritten, memory } = found;
        const record = async (image: PendingImage) => {
          if ('image' in memory)
            await journal.append({ type: 'step.started', step: upgradeStepId(name), memory: { ...memory, image } });
        };
        await markStarted(observation, signal);
        const usesLegacyUpgradeApi = !hasLifecycleApi(observation.version);
        if (!isWritten && !usesLegacyUpgradeApi) {
          await pullInstaller(signal);
          await runInstaller(client, { image: target.image, record }, signal);
          const answer = await evaluateGates(lastGates, { ...found, isWritten: true }, signal);
          if (answer.kind !== 'pass')
            throw answer.kind === 'stop' ? answer.fault : rebootBlocked({ name, reason: answer.reason });
        }
        if (entry.role === 'controlplane') await forfeitEtcdLeadership(client, signal);
        // Talos before 1.13 writes and reboots in one call. An image that is already written only needs a reboot.
        if (!isWritten && usesLegacyUpgradeApi) await client.upgrade({ image: target.image }, { signal });
        else await client.reboot('DEFAULT', { signal });
      }),
  });
}
