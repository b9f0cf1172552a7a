import { defineFault } from '../../../core/fault.ts';
import { isNoResponse, isRackUnreachable } from '../../status/cluster-facts.ts';
import type { RecoveryCase, RecoveryFinding } from '../recovery-case.ts';

export const manualRecovery = defineFault<{ says: string; remedy: string }>('agent/recovered-by-hand', {
  kind: 'operator',
  exitCode: 3,
  title: ({ says }) => says,
  state: () => 'Nothing was changed: this cannot be repaired automatically.',
  remedy: ({ remedy }) => remedy,
});

/** Builds the `recover` function of a case that needs manual repair. It throws a fault with the instructions. */
export const recoverManually = (remedyOf: (finding: RecoveryFinding) => string): RecoveryCase['recover'] => {
  return async (_rack, finding) => {
    throw manualRecovery({ says: finding.says, remedy: remedyOf(finding) });
  };
};

/** No machine is reachable, so the cause is outside the cluster. */
export const rackUnreachable: RecoveryCase = {
  kind: 'rack-silent',
  find({ machines }) {
    if (!isRackUnreachable(machines)) return undefined;
    const says = `All ${machines.length} machines are unreachable: they are powered off, or this computer cannot reach their network`;
    const evidence = machines.map(
      ({ name, address, talos }) => `${name}: ${address}: ${isNoResponse(talos) ? talos.silence : ''}`,
    );
    return { says, evidence: evidence.slice(0, 5) };
  },
  recover: recoverManually(
    () =>
      "Check the power (rackwright rack on), the network switches and this computer's address in that network. Then run the same command again. If all machines are permanently lost: rackwright recover --case quorum-lost.",
  ),
};
