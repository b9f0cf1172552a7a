import { defineFault } from '../../../core/fault.ts';
import { isRackSilent, isSilent } from '../../status/cluster-facts.ts';
import type { RecoveryCase, RecoveryFinding } from '../recovery-case.ts';

export const byHand = defineFault<{ says: string; remedy: string }>('agent/recovered-by-hand', {
  kind: 'operator',
  exitCode: 3,
  title: ({ says }) => says,
  state: () => 'Nothing was changed: this cannot be repaired automatically.',
  remedy: ({ remedy }) => remedy,
});

/** Builds the `recover` function of a case that needs manual repair. It throws a fault with the instructions. */
export const tell = (remedyOf: (finding: RecoveryFinding) => string): RecoveryCase['recover'] => {
  return async (_rack, finding) => {
    throw byHand({ says: finding.says, remedy: remedyOf(finding) });
  };
};

/** No machine is reachable, so the cause is outside the cluster. */
export const rackSilent: RecoveryCase = {
  kind: 'rack-silent',
  find({ machines }) {
    if (!isRackSilent(machines)) return undefined;
    const says = `All ${machines.length} machines are unreachable: they are powered off, or this computer cannot reach their network`;
    const evidence = machines.map(
      ({ name, address, talos }) => `${name}: ${address}: ${isSilent(talos) ? talos.silence : ''}`,
    );
    return { says, evidence: evidence.slice(0, 5) };
  },
  recover: tell(
    () =>
      "Check the power (rackwright rack on), the network switches and this computer's address in that network. Then run the same command again. If all machines are permanently lost: rackwright recover --case quorum-lost.",
  ),
};
