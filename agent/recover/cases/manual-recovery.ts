import { defineFault } from '../../../core/fault.ts';
import { isNoResponse, isRackUnreachable, isTimeout } from '../../status/cluster-facts.ts';
import { describeUnreachableRack } from '../../status/describe-unreachable-rack.ts';
import type { RecoveryCase, RecoveryFacts, RecoveryFinding } from '../recovery-case.ts';

export const manualRecovery = defineFault<{ says: string; remedy: string }>('agent/recovered-by-hand', {
  kind: 'operator',
  exitCode: 3,
  title: ({ says: message }) => message,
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
  find({ machines, kubernetes }) {
    if (!isRackUnreachable(machines)) return undefined;
    const message = describeUnreachableRack({ machines, kubernetes });
    const evidence = machines.map(
      ({ name, address, talos }) => `${name}: ${address}: ${isNoResponse(talos) ? talos.silence : ''}`,
    );
    return { says: message, evidence: evidence.slice(0, 5) };
  },
  async recover(_rack, { says: message }, _policy, facts) {
    throw manualRecovery({ says: message, remedy: unreachableRackRemedy(facts) });
  },
};

function unreachableRackRemedy({ machines, kubernetes }: RecoveryFacts): string {
  const isTimedOut = machines.some(({ talos }) => isTimeout(talos));
  const retry = `Then run the same command again${isTimedOut ? ' with a longer --timeout' : ''}.`;
  if (!isNoResponse(kubernetes)) return `Check that this computer can reach the machines on TCP port 50000. ${retry}`;
  const check = `Check the power (rackwright rack on), the network switches and this computer's address in that network. ${retry}`;
  return isTimedOut ? check : `${check} If all machines are permanently lost: rackwright recover --case quorum-lost.`;
}
