import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import type { AddPolicy } from '../../node/add/run-node-add.ts';
import { isRemoved } from '../../node/replace/slot-of.ts';
import { classifyControlPlanes } from './classify-control-planes.ts';
import { installReplacement, noControlPlaneReachable } from './install-replacement.ts';
import { proposeRestOfRestore, proposeRestore } from './propose-restore.ts';

/**
 * Restores etcd from a backup, resuming an earlier run if there is one. Installs a new machine first if no control
 * plane is left.
 */
export async function runRestore(rack: OpenRack, policy: AddPolicy, how: 'start' | 'resume'): Promise<RunOutcome> {
  let states = await classifyControlPlanes(rack, policy.discoveryTimeout);
  if (rack.options.pause.aborted) return { kind: 'interrupted' };
  if (states.living.every(({ name }) => rack.memory.installOf(name).isUncertain)) {
    const outcome = await installReplacement(rack, states, policy);
    if (outcome.kind !== 'done') return outcome;
    states = await classifyControlPlanes(rack, policy.discoveryTimeout);
  }
  // A removed machine that is running again has the old data and can never join.
  const [first, ...others] = states.living.filter(({ name }) => how === 'start' || !isRemoved(rack, name));
  if (first === undefined) throw noControlPlaneReachable(undefined);
  const propose = how === 'start' ? proposeRestore : proposeRestOfRestore;
  return runProposal(rack, await propose(rack, { living: [first, ...others], dead: states.dead }, policy.approval));
}
