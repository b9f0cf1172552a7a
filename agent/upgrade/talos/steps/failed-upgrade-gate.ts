import { defineFault } from '../../../../core/fault.ts';
import type { TalosObservation } from '../../../../core/machines/machine.ts';
import { type Gate, pass, stop } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';
import { upgradeStepId } from '../../../../rack/memory/machine-history.ts';
import { upgradeFailedAnnotation, upgradeFailureOf } from '../../../disruption/cordon.ts';
import { hasFallenBack, upgradeStartedAnnotation } from '../../../disruption/upgrade-started-annotation.ts';
import type { UpgradePolicy } from '../../upgrade-policy.ts';

const failedElsewhere = defineFault<{ name: string; why: string }>('agent/upgrade-failed-elsewhere', {
  kind: 'operator',
  exitCode: 7,
  title: ({ name, why }) => `An upgrade of ${name} from another computer failed: ${why}`,
  state: () => 'The upgrade was not retried, and the remaining machines were not changed.',
  remedy: ({ name }) =>
    `Fix the cause, then resume with --retry ${upgradeStepId(name)}. If that is refused because the other computer never shared its journal, run kubectl annotate node ${name} ${upgradeFailedAnnotation}- ${upgradeStartedAnnotation}- and then the same command again.`,
});

/**
 * Stops the upgrade of a machine whose previous upgrade failed, on any computer. `--retry` allows it on any computer
 * whose journal has the failure.
 */
export const failedUpgradeGate = (
  name: string,
  kube: UseKube,
  { retry }: Pick<UpgradePolicy, 'retry'>,
): Gate<{ readonly observation: TalosObservation }> => ({
  id: 'failed-upgrade',
  title: "The machine's previous upgrade did not fail",
  hint: 'This gate reads the Node object. Run rackwright status to see whether the Kubernetes API is reachable.',
  isFinal: true,
  check: ({ observation }, signal) =>
    kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      const unseen = `${name} rebooted for an upgrade and fell back to the previous version`;
      const why = upgradeFailureOf(node) ?? (hasFallenBack(node, observation) ? unseen : undefined);
      return why === undefined || retry.includes(upgradeStepId(name)) ? pass : stop(failedElsewhere({ name, why }));
    }),
});
