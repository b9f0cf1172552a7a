import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { RackMemory } from '../../../rack/memory/rack-memory.ts';

/**
 * Classifies an earlier reset that started but was never confirmed, given the machine's current state.
 * - `going-on`: the machine is still in the boot in which the reset was requested, or in maintenance mode. The earlier
 *   approval stands, and the reset may be half done.
 * - `void`: the request was never sent, or the machine has been reinstalled since (a reset clears the install record
 *   before sending it).
 * - `failed`: the request was sent, but the machine has booted from its disk again.
 * - `none`: there is no such reset.
 */
export function classifyEarlierReset(
  memory: Pick<RackMemory, 'installOf' | 'resetOf'>,
  name: string,
  talos: Pick<TalosObservation, 'mode' | 'bootMark'> | undefined,
): 'none' | 'going-on' | 'void' | 'failed' {
  const { isUncertain, bootMark } = memory.resetOf(name);
  if (!isUncertain) return 'none';
  if (talos !== undefined && (talos.mode === 'maintenance' || bootMark === talos.bootMark)) return 'going-on';
  return memory.installOf(name).isConfirmed ? 'void' : 'failed';
}
