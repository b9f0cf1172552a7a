import type { Emit } from '../../core/event.ts';
import type { Clock } from '../../core/ports.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import type { RackMemory } from '../memory/rack-memory.ts';

/** How long after its install a machine's network boots are counted. */
const watchPeriod: Millis = minutes(30);
/** This many network boots in that period mean that it is not booting from disk. */
const bootLoopThreshold = 3;
/**
 * Requests within this period count as one boot. Firmware retransmits for about a minute (EDK2: after 4, 8, 16 and 32
 * s).
 */
const retransmitPeriod: Millis = seconds(75);

export interface BootLoopGuard {
  /** Why a machine is frozen, or `undefined` if it is not. */
  reasonFrozen(machine: string): string | undefined;
  /** Records a boot request from an installed machine. The third boot freezes it. */
  recordBootRequest(machine: string, mac: MacAddress): void;
}

/**
 * Detects boot loops: installed machines that keep requesting a network boot instead of booting from disk. Such a
 * machine is frozen, persistently, until an operator releases it.
 */
export function guardBootLoop({
  memory,
  clock,
  emit,
}: {
  memory: RackMemory;
  clock: Pick<Clock, 'now' | 'monotonic'>;
  emit: Emit;
}): BootLoopGuard {
  const lastBoot = new Map<string, Millis>();
  const frozen = new Map(memory.frozenMachines());
  /** Boots that are counted but not yet journaled. */
  const pending = new Map<string, number>();

  return {
    reasonFrozen: (machine) => frozen.get(machine),
    recordBootRequest(machine, mac) {
      const now = clock.monotonic();
      const before = lastBoot.get(machine);
      if (before !== undefined && now - before < retransmitPeriod) return;
      const since = memory.networkBootsOf(machine);
      const earliest = clock.now();
      earliest.setTime(earliest.getTime() - watchPeriod);
      if (since === undefined || since.at < earliest.toISOString()) return;
      lastBoot.set(machine, now);
      const count = since.count + (pending.get(machine) ?? 0) + 1;
      pending.set(machine, (pending.get(machine) ?? 0) + 1);
      // Ignore a journal failure here; the next step that writes the journal reports it.
      const noted = memory.recordNetworkBoot(machine, mac).catch(() => undefined);
      void noted.then(() => pending.set(machine, (pending.get(machine) ?? 1) - 1));
      if (count < bootLoopThreshold || frozen.has(machine)) return;
      const reason =
        `${machine} is installed but requested a network boot ${count} times within 30 minutes: ` +
        `it is not booting from disk. Its requests are ignored until it is released: rackwright node release ${machine} RACKFILE --reason WHY`;
      frozen.set(machine, reason);
      emit({ type: 'machine.held', mac, reason });
      void memory.freeze(machine, reason).catch(() => undefined);
    },
  };
}
