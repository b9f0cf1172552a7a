import { checkUpgrade } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { gateNameOf } from '../../../core/plan/gate-names.ts';
import type { GateResult } from '../../../core/plan/preview-gates.ts';
import { accessFilesOf } from '../../../rack/index.ts';
import type { ListOutput } from '../../session/parse-options.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { type Listing, printListing } from '../../session/printing/print-listing.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { showProgress } from '../../session/printing/show-progress.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import type { World } from '../../session/world.ts';

export interface CheckFlags {
  readonly state?: string;
  readonly output: ListOutput;
}

export const checkUpgradeNow = (rackPath: string, flags: CheckFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const results = await showProgress(world, 'Evaluating gates', () => evaluateUpgradeGates(rackPath, flags, world));
    await printListing(listingOf(results), flags.output, world);
    return results.every(({ status }) => status === 'pass') ? 0 : 3;
  });

/** Evaluates every upgrade gate now. Read-only; takes up to a minute. */
export async function evaluateUpgradeGates(rackPath: string, flags: Pick<CheckFlags, 'state'>, world: World) {
  const place = await loadCluster(rackPath, flags, world);
  const { spec } = place.rackFile;
  const accessFiles = accessFilesOf(spec, place.directory);
  return checkUpgrade({ ...place, spec, accessFiles, secrets: secretsAt(place, world) }, world);
}

const listingOf = (items: readonly GateResult[]): Listing<GateResult> => ({
  kind: 'GateResultList',
  items,
  nameOf: ({ gate }) => `gate/${gate}`,
  columns: [
    { head: 'STATUS', cell: ({ status }) => status },
    { head: 'GATE', cell: ({ gate }) => gateNameOf(gate) },
    { head: 'MACHINES', cell: ({ machines }) => machines.join(',') },
    { head: 'MESSAGE', cell: ({ says, title }) => says ?? title },
    { head: 'HINT', cell: ({ hint = '' }) => hint, isWide: true },
  ],
});
