import type { MachineFacts } from '../../status/cluster-facts.ts';
import type { RecoveryCase, RecoveryFacts } from '../recovery-case.ts';

interface PerMachineCase extends Omit<RecoveryCase, 'find'> {
  /** Returns the evidence for the symptom on this machine, or `undefined` if there is none. */
  readonly seenBy: (machine: MachineFacts, facts: RecoveryFacts) => string | undefined;
  readonly says: string;
}

/** Builds a recovery case that applies per machine. The first affected machine is repaired. */
export const perMachineCase = ({ seenBy, says, ...row }: PerMachineCase): RecoveryCase => ({
  ...row,
  find(facts) {
    const affected = facts.machines.flatMap((machine) => {
      const sign = seenBy(machine, facts);
      return sign === undefined ? [] : [{ name: machine.name, sign }];
    });
    const machine = affected[0]?.name;
    if (machine === undefined) return undefined;
    return {
      machine,
      says: `${machine} ${says}`,
      evidence: affected.slice(0, 5).map(({ name, sign }) => `${name}: ${sign}`),
    };
  },
});
