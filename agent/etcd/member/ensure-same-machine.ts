import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { readMacs, type TalosClient } from '../../../talos/index.ts';

const otherMachine = defineFault<{ at: string; macs: readonly string[] }>('agent/other-machine-answers', {
  kind: 'operator',
  exitCode: 3,
  title: ({ at, macs }) => `Another machine than the one of the plan answers at ${at} (${macs.join(' ')})`,
  state: () => 'It was neither wiped nor booted.',
  remedy: () =>
    'Correct the address in the rack file, or switch off who has it without right; then run the same command again.',
});

/** This very connection ends at the machine that was looked at, which was found by its cards. Fault `agent/other-machine-answers`. */
export async function ensureSameMachine(
  client: Pick<TalosClient, 'at' | 'cosiList'>,
  { links }: Pick<TalosObservation, 'links'>,
  signal: AbortSignal,
): Promise<void> {
  const macs = await readMacs(client, { signal });
  if (!links.some(({ mac }) => macs.includes(mac))) throw otherMachine({ at: client.at, macs });
}
