import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { shutDownReturned } from '../../node/returned/shut-down-returned.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { manualRecovery } from './manual-recovery.ts';

/** A removed machine has booted from its old disk. Its responses would be mistaken for those of its replacement. */
export const removedReturned: RecoveryCase = {
  kind: 'removed-returned',
  find: ({ returned: [first] = [] }) =>
    first && {
      says: `The removed ${first.name} (${first.macs.join(' ')}) is running again, with its old name and address`,
      evidence: [
        first.address === undefined
          ? `Kubernetes: Node ${first.name} reports the removed machine's system UUID`
          : `${first.address}: responds with the cluster's certificates`,
      ],
    },
  async recover(rack, { says }, { approval }, { returned: [first] = [] }) {
    const [like] = rack.options.rackFile.spec.machines;
    if (first?.address === undefined || like === undefined)
      throw manualRecovery({
        says,
        remedy: 'It cannot be reached at its address from here. Unplug it and wipe its disk.',
      });
    const done = `the removed ${first.name} has shut down; keep it unplugged until its disk is wiped`;
    return runProposal(
      rack,
      await proposeSteps(rack, [shutDownReturned(rack, first, like)], { machines: [], approval, done }),
    );
  },
};
