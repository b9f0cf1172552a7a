import { defineFault } from '../../../core/fault.ts';
import { isRackSilent, isSilent } from '../../status/cluster-facts.ts';
import type { RecoveryCase, RecoveryFinding } from '../recovery-case.ts';

export const byHand = defineFault<{ says: string; remedy: string }>('agent/recovered-by-hand', {
  kind: 'operator',
  exitCode: 3,
  title: ({ says }) => says,
  state: () => 'Nothing was changed: no plan of ours mends this.',
  remedy: ({ remedy }) => remedy,
});

/** For a case that a person mends: what he is to do. */
export const tell = (remedyOf: (finding: RecoveryFinding) => string): RecoveryCase['recover'] => {
  return async (_rack, finding) => {
    throw byHand({ says: finding.says, remedy: remedyOf(finding) });
  };
};

/** Nobody answers: what is wrong is not with the cluster. */
export const rackSilent: RecoveryCase = {
  kind: 'rack-silent',
  find({ machines }) {
    if (!isRackSilent(machines)) return undefined;
    const says = `None of the ${machines.length} machines answers: they have no power, or this computer has no way to their network`;
    const evidence = machines.map(
      ({ name, address, talos }) => `${name}: ${address}: ${isSilent(talos) ? talos.silence : ''}`,
    );
    return { says, evidence: evidence.slice(0, 5) };
  },
  recover: tell(
    () =>
      'Look at power (rackwright rack on) and switches, and at the address of this computer in that network. Then run the same command again. If all machines are gone for good: rackwright recover --case quorum-lost.',
  ),
};
