import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { shutDownReturned } from '../../node/returned/shut-down-returned.ts';
import type { RecoveryCase } from '../recovery-case.ts';
import { byHand } from './by-hand.ts';

/** A removed machine has booted its old disk. What it answers would be taken for the word of its successor. */
export const removedReturned: RecoveryCase = {
  kind: 'removed-returned',
  find: ({ returned: [first] = [] }) =>
    first && {
      says: `The ${first.name} that was removed (${first.macs.join(' ')}) runs again, with its old name and address`,
      evidence: [
        first.address === undefined
          ? `Kubernetes: the node ${first.name} reports the UUID of its board`
          : `${first.address}: it answers, with the keys of the cluster`,
      ],
    },
  async recover(rack, { says }, { approval }, { returned: [first] = [] }) {
    const [like] = rack.options.rackFile.spec.machines;
    if (first?.address === undefined || like === undefined)
      throw byHand({ says, remedy: 'Its address does not lead to it from here. Pull its plug, and wipe its disk.' });
    const done = `the removed ${first.name} has shut down; pull its plug until its disk is wiped`;
    return runProposal(
      rack,
      await proposeSteps(rack, [shutDownReturned(rack, first, like)], { machines: [], approval, done }),
    );
  },
};
