import { defineFault } from '../../../core/fault.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { readMacs, type TalosClient } from '../../../talos/index.ts';

const otherMachine = defineFault<{ at: string; macs: readonly string[] }>('agent/other-machine-answers', {
  kind: 'operator',
  exitCode: 3,
  title: ({ at, macs }) => `The machine at ${at} (${macs.join(' ')}) is not the one in the plan`,
  state: () => 'It was not wiped or rebooted.',
  remedy: () =>
    'Correct the address in the rack file, or power off the machine that wrongly uses it. Then run the same command again.',
});

/**
 * Verifies by MAC address that this connection reaches the machine that was inspected earlier. Fault
 * `agent/other-machine-answers`.
 */
export async function ensureSameMachine(
  client: Pick<TalosClient, 'at' | 'cosiList'>,
  { links }: Pick<TalosObservation, 'links'>,
  signal: AbortSignal,
): Promise<void> {
  const macs = await readMacs(client, { signal });
  if (!links.some(({ mac }) => macs.includes(mac))) throw otherMachine({ at: client.at, macs });
}
