import type { PortableEntry } from '../../core/journal/causal-order.ts';
import type { Clock, HostClock } from '../../core/ports.ts';
import { readSharedControl, type SharedControl } from '../../rack/shared/shared-control.ts';
import { readSharedEntries } from '../../rack/shared/shared-journal.ts';
import { activeRuns, listRuns, type SharedRun } from '../../rack/shared/shared-runs.ts';
import { type StateStore, withoutSharedState } from '../../rack/shared/state-store.ts';

/** What all computers have stored in the cluster. */
export interface SharedFacts {
  readonly entries: readonly PortableEntry[];
  readonly control: SharedControl;
  readonly activeRun: SharedRun | undefined;
}

/** Returns `undefined` if Kubernetes is down, which `status` reports by itself. */
export const readSharedFacts = (
  store: StateStore,
  ports: { readonly clock: Pick<Clock, 'now'>; readonly host?: Pick<HostClock, 'processes'> },
): Promise<SharedFacts | undefined> =>
  Promise.all([readSharedEntries(store), readSharedControl(store), listRuns(store)]).then(
    async ([entries, control, runs]) => ({ entries, control, activeRun: (await activeRuns(runs, ports))[0] }),
    withoutSharedState,
  );
