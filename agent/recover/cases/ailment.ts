import type { MachineFacts } from '../../status/cluster-facts.ts';
import type { RecoveryCase, RecoveryFacts } from '../recovery-case.ts';

interface Ailment extends Omit<RecoveryCase, 'find'> {
  /** Returns the evidence for the symptom on this machine, or `undefined` if there is none. */
  readonly seenBy: (machine: MachineFacts, facts: RecoveryFacts) => string | undefined;
  readonly says: string;
}

/** Builds a recovery case that applies per machine. The first affected machine is repaired. */
export const ailment = ({ seenBy, says, ...row }: Ailment): RecoveryCase => ({
  ...row,
  find(facts) {
    const ailing = facts.machines.flatMap((machine) => {
      const sign = seenBy(machine, facts);
      return sign === undefined ? [] : [{ name: machine.name, sign }];
    });
    const machine = ailing[0]?.name;
    if (machine === undefined) return undefined;
    return {
      machine,
      says: `${machine} ${says}`,
      evidence: ailing.slice(0, 5).map(({ name, sign }) => `${name}: ${sign}`),
    };
  },
});
