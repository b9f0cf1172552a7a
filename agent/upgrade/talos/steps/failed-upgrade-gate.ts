import { defineFault } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { type Gate, pass, stop } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-past.ts';
import { begunMark, hasFallenBack } from '../../../disruption/begun-mark.ts';
import { failureMark, failureOf } from '../../../disruption/cordon.ts';
import type { UpgradePolicy } from '../../upgrade-policy.ts';

const failedElsewhere = defineFault<{ name: string; why: string }>('agent/upgrade-failed-elsewhere', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, why }) => `Another computer could not upgrade ${name}: ${why}`,
  state: () => 'It is not upgraded again, and machines that come after it were not touched.',
  remedy: ({ name }) =>
    `Mend the reason, then go on at that computer with --retry ${upgradeStepId(name)}. If it is gone: kubectl annotate node ${name} ${failureMark}- ${begunMark}- and run the same command again.`,
});

/** A machine whose new system did not come up stays as it is, whoever asks. `isRetried`: the operator has allowed it where that is known. */
export const failedUpgradeGate = (
  name: string,
  kube: UseKube,
  { retry }: Pick<UpgradePolicy, 'retry'>,
): Gate<{ readonly observation: TalosObservation }> => ({
  id: 'failed-upgrade',
  title: 'The last upgrade of a machine has not failed',
  hint: 'Its node in Kubernetes is asked: rackwright status tells whether that answers.',
  isFinal: true,
  check: ({ observation }, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      const unseen = `${name} was told to take a new system, has booted, and runs the old one again`;
      const why = failureOf(node) ?? (hasFallenBack(node, observation) ? unseen : undefined);
      return why === undefined || retry.includes(upgradeStepId(name)) ? pass : stop(failedElsewhere({ name, why }));
    }),
});
