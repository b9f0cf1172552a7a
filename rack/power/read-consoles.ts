import type { Rack } from '../../core/machines/rack.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import type { OpenRack } from '../run/open-rack.ts';

/**
 * Returns the certificate fingerprint printed on the serial console of each machine in maintenance mode, where
 * available.
 */
export async function readConsoles(
  { consoles, options }: Pick<OpenRack, 'consoles' | 'options'>,
  rack: Rack,
): Promise<ReadonlyMap<string, string>> {
  const { spec } = options.rackFile;
  const read = spec.machines.map(async (entry) => {
    const seen = resolveMachine(entry, spec, rack);
    const { mode, fingerprint } = (seen.kind === 'found' ? seen.machine.talos : undefined) ?? {};
    if (mode !== 'maintenance' || fingerprint === undefined) return [];
    const named = await consoles.certificateOf(entry.name, fingerprint, options.pause);
    return named === undefined ? [] : [[entry.name, named] as const];
  });
  return new Map((await Promise.all(read)).flat());
}
