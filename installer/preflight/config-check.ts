import { Fault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveLinks } from '../../rack/machines/matching/resolve-links.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import { findMachineMismatches } from '../../talos/index.ts';
import { fail, pass, type RackCheck, unknown } from './check.ts';

/** Tries the patches against each machine's links. It is a rack check, because the mistake is in the rack file. */
export const configCheck: RackCheck = {
  id: 'machine-configs',
  title: 'patches refer only to links that their machines have',
  evaluate: ({ spec, rack }) => {
    const unread: string[] = [];
    for (const entry of spec.machines) {
      const resolution = resolveMachine(entry, spec, rack);
      const talos = resolution.kind === 'found' ? resolution.machine.talos : undefined;
      if (talos === undefined) unread.push(entry.name);
      const mismatch = talos?.mode === 'maintenance' ? mismatchOf(spec, entry, talos) : undefined;
      if (mismatch !== undefined)
        return fail(
          `The machine config of ${entry.name} does not match it: ${mismatch}.`,
          'Correct the rack file or the patch. If link names differ between machines, patch each class or machine.',
        );
    }
    if (unread.length === 0) return pass('The machine configs match the links of their machines.');
    return unknown(
      `The links of ${unread.join(', ')} have not been read.`,
      'They are checked before the disk is written.',
    );
  },
};

function mismatchOf(spec: RackSpec, machine: MachineSpec, talos: TalosObservation): string | undefined {
  try {
    const [problem] = findMachineMismatches({ spec, machine, ...resolveLinks(machine, talos) }, talos);
    return problem && `${problem.document} ${problem.path}: ${problem.message}`;
  } catch (thrown) {
    if (!(thrown instanceof Fault) || thrown.kind === 'bug') throw thrown;
    // The machine's own checks cover the link that carries its address, and hold back only that machine.
    const isCovered = thrown.code.startsWith('installer/') && machine.network?.bonds === undefined;
    return isCovered ? undefined : thrown.message.split('\n')[0];
  }
}
