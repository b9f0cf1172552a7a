import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import type { AddWish } from '../../node/add/run-node-add.ts';
import { isRemoved } from '../../node/replace/slot-of.ts';
import { installSuccessor, nobodyLives } from './install-successor.ts';
import { proposeRestOfRestore, proposeRestore } from './propose-restore.ts';
import { sortByLife } from './sort-by-life.ts';

/**
 * Restores etcd from a backup, resuming an earlier run if there is one. Installs a new machine first if no control
 * plane is left.
 */
export async function runRestore(rack: OpenRack, wish: AddWish, how: 'anew' | 'go-on'): Promise<RunOutcome> {
  let lives = await sortByLife(rack, wish.discoveryTimeout);
  if (rack.options.pause.aborted) return { kind: 'interrupted' };
  if (lives.living.every(({ name }) => rack.memory.installOf(name).isUncertain)) {
    const outcome = await installSuccessor(rack, lives, wish);
    if (outcome.kind !== 'done') return outcome;
    lives = await sortByLife(rack, wish.discoveryTimeout);
  }
  // A removed machine that is running again has the old data and can never join.
  const [first, ...others] = lives.living.filter(({ name }) => how === 'anew' || !isRemoved(rack, name));
  if (first === undefined) throw nobodyLives(undefined);
  const propose = how === 'anew' ? proposeRestore : proposeRestOfRestore;
  return runProposal(rack, await propose(rack, { living: [first, ...others], dead: lives.dead }, wish.approval));
}
