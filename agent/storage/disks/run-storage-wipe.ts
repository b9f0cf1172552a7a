import type { ExitCode } from '../../../core/fault.ts';
import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { nodeAgentClient, noNodeAgent } from '../node-agent/node-agent-client.ts';
import { disksInUse, noDataDisks } from './disk-faults.ts';
import { diskWiper } from './disk-wiper.ts';
import { diskInspector } from './inspect-disks.ts';
import { type DiskContentsResult, type NonEmptyDataDisk, readDiskContents } from './read-disk-contents.ts';
import { type PlannedDisks, viewDataDisks } from './view-data-disks.ts';
import { type WipeDisksOptions, wipeDisks } from './wipe-disks.ts';

export interface StorageWipeOptions extends RackOptions {
  /** Machine names from the rack file. Empty means all machines with data disks. */
  readonly only: readonly string[];
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

/** Wipes the data disks of cluster machines, after the operator has typed each machine's name. Never throws. */
export const runStorageWipe = (options: StorageWipeOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, storageWipe);

export const storageWipe = ({ only, approval, answerTimeout }: StorageWipeOptions): RackJob =>
  operate({
    servesBoots: 'never',
    async steps({ memory, options }) {
      if (!memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return [];
    },
    async propose(rack) {
      const { spec } = rack.options.rackFile;
      const machines = machinesToChange(rack, only).filter(({ storage = [] }) => storage.length > 0);
      if (machines.length === 0) throw noDataDisks({ rack: spec.name });
      const inspect = diskInspector(rack);
      const agent = nodeAgentClient(spec, rack.cluster.kube, rack.ports.clock);
      const wiper = diskWiper({ spec, inspect, agent, talos: rack.cluster.talos });
      const deps = { inspect, agent: wiper };
      const found = new Map<string, DiskContentsResult>();
      const inspections = machines.map((entry) =>
        inspectDisksStep(entry, deps, answerTimeout, (disks) => found.set(entry.name, disks)),
      );
      const early = outcomeOf(await rack.execute(inspections));
      if (early !== undefined) return { early };

      for (const [name, disks] of found)
        if (disks.kind === 'pooled') {
          const reason = `Skipping ${name}: its disks may belong to pool ${disks.pools.join(', ')}.`;
          rack.options.emit({ type: 'plan.doubted', reason });
        }
      const planned = machines.flatMap((entry) => plannedWipe(entry, found.get(entry.name)));
      const wiped = planned.filter(({ disks }) => disks.length > 0);
      const plan = planned.map(({ entry, disks }) => wipeDisks({ ...deps, entry, approved: disks }));
      const view = await viewDataDisks(rack, planned, plan, {
        check: 'data-disks-unused',
        hint: 'Disks that are in use are never wiped. Where Talos alone cannot wipe a disk, set nodeAgent in the rack file.',
      });
      const names = wiped.map(({ entry }) => entry.name);
      return {
        view,
        async ensureReady() {
          const [held] = planned.filter(({ reasons }) => reasons.length > 0);
          if (held === undefined || wiped.length > 0) return undefined;
          if (wiper.lacksAgent(held.entry.name))
            throw noNodeAgent({ rack: spec.name, why: `${held.entry.name}: ${held.reasons.join('; ')}` });
          throw disksInUse({ name: held.entry.name, reasons: held.reasons });
        },
        approve: () => requestApproval(view, names, approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done: `the data disks of ${names.join(', ')} are wiped`,
        next: 'rackwright storage apply',
      };
    },
  });

/** A read-only step that runs before planning: reads the contents of the disks. */
const inspectDisksStep = (
  entry: MachineSpec,
  { inspect, agent }: Pick<WipeDisksOptions, 'inspect' | 'agent'>,
  timeout: Millis,
  report: (disks: DiskContentsResult) => void,
): Step => ({
  id: `held-disks/${entry.name}`,
  title: `Inspect the data disks of ${entry.name}`,
  machine: entry.name,
  after: [],
  timeout,
  turn: { of: 'held-disks', limit: 10 },
  async check(_past, signal) {
    const disks = await readDiskContents(entry, await inspect(entry, signal), agent, signal);
    if (disks.kind === 'unclear') return blocked(disks.reason);
    report(disks);
    return done;
  },
});

interface PlannedWipe extends PlannedDisks {
  readonly disks: readonly NonEmptyDataDisk[];
}

/**
 * Plans the wipe of one machine; empty if its disks are blank. Shows the findings of the wiper, which include
 * volume groups.
 */
function plannedWipe(entry: MachineSpec, found: DiskContentsResult | undefined): readonly PlannedWipe[] {
  if (found?.kind === 'refused') return [{ entry, disks: [], reasons: found.reasons }];
  if (found?.kind !== 'known' || found.disks.length === 0) return [];
  const disks = found.disks.map((one) => {
    const { holds, lastUse } = one.held;
    return { ...one, disk: { ...one.disk, signatures: [...holds, ...(lastUse === undefined ? [] : [lastUse])] } };
  });
  return [{ entry, disks, reasons: [] }];
}
