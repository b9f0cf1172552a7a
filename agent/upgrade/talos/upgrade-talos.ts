import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureUpgradeContent } from '../../../installer/bundle/rack-registry/ensure-content.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import type { UpgradeOptions } from '../upgrade-options.ts';
import { inspectMachines } from './inspect-machines.ts';
import { proposeStage } from './propose-stage.ts';
import { proposeUpgrade } from './propose-upgrade.ts';
import { upgradePathTo } from './release/upgrade-path.ts';
import { upgradeDeps } from './upgrade-deps.ts';
import { upgradePlan } from './upgrade-plan.ts';

/** Upgrades machines to the Talos version in the rack file. */
export const upgradeTalos = (options: UpgradeOptions): RackJob => ({
  async steps(rack) {
    const { spec } = options.rackFile;
    if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
    return upgradePlan([spec.machines], upgradeDeps(rack), options);
  },
  async work(rack) {
    const seen = await inspectMachines(rack, options);
    if ('early' in seen) return seen.early;
    if (options.isStaged) return runProposal(rack, await proposeStage(rack, seen));
    const { version } = options.rackFile.spec.talos;
    const [first = version, ...others] = upgradePathTo(version, seen, options.through);
    const running = seen.map(({ observation }) => observation.version);
    await ensureUpgradeContent(rack, running, [first, ...others]);
    if (others.length === 0) return runProposal(rack, await proposeUpgrade(rack, options, seen));
    return upgradeThrough(rack, options, [first, ...others]);
  },
});

/**
 * Upgrades all machines through each release in turn. A dry run shows only the first, because the later plans depend on
 * its result.
 */
async function upgradeThrough(
  rack: OpenRack,
  options: UpgradeOptions,
  releases: readonly string[],
): Promise<RunOutcome> {
  options.emit({ type: 'plan.doubted', reason: `All machines will be upgraded to ${releases.join(', then to ')}.` });
  let outcome: RunOutcome = { kind: 'shown', steps: 0 };
  for (const release of releases) {
    const there = { ...rack, options: { ...rack.options, rackFile: withTalos(rack.options.rackFile, release) } };
    const seen = await inspectMachines(there, options);
    if ('early' in seen) return seen.early;
    const { rackFile } = there.options;
    outcome = await runProposal(there, await proposeUpgrade(there, { ...options, rackFile }, seen));
    if (options.readOnly || (outcome.kind !== 'done' && outcome.kind !== 'shown')) return outcome;
  }
  return outcome;
}

const withTalos = <File extends { readonly spec: RackSpec }>(rackFile: File, version: string): File => ({
  ...rackFile,
  spec: { ...rackFile.spec, talos: { ...rackFile.spec.talos, version } },
});
