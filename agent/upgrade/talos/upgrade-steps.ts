import { type Gate, pass } from '../../../core/plan/gate.ts';
import { blocked, done, type Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { fixKnownIssues } from '../../../installer/steps/fix-known-issues.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { runsTarget } from '../../../rack/machines/upgrade-target.ts';
import { upgradeStepId } from '../../../rack/memory/machine-history.ts';
import { fallbackKey, readBootEntries } from '../../../talos/index.ts';
import { cordonStepId, uncordonNode } from '../../disruption/cordon.ts';
import { apiAvailabilityGates } from '../../disruption/gates/api-availability-gate.ts';
import { bootEntryGate } from '../../disruption/gates/boot-entry-gate.ts';
import { shutdownGates } from '../../disruption/gates/shutdown-gates.ts';
import { drainGates } from '../../disruption/gates/workloads/drain-gates.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { hasStartedInThisBoot, markUpgradeStarted } from '../../disruption/upgrade-started-annotation.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import type { UpgradePolicy } from '../upgrade-policy.ts';
import { failedUpgradeGate } from './steps/failed-upgrade-gate.ts';
import { machineHealthyGate } from './steps/machine-healthy-gate.ts';
import { pendingImageOf } from './steps/pending-image.ts';
import { ensureInstaller } from './steps/pre-pull-installer.ts';
import { upgradeMachine } from './steps/upgrade-machine.ts';
import { findOnNewVersion } from './steps/watch-reboot.ts';
import { targetOf, type UpgradeDeps } from './upgrade-deps.ts';

/** The upgrade steps of one machine, in sequence. `beside` lists all machines that go down together. */
export function upgradeStepsFor(
  entry: MachineSpec,
  deps: UpgradeDeps,
  policy: UpgradePolicy,
  { after, beside }: { readonly after: readonly string[]; readonly beside: readonly string[] },
): readonly Step[] {
  const { name } = entry;
  const target = targetOf(deps, entry);
  const { spec, cluster, find, clock, queryEtcd, recordFailure, hasGoneBack, journal } = deps;
  const { kube, talos } = cluster;
  const gates = [
    ...shutdownGates(entry, deps, policy, beside),
    ...apiAvailabilityGates(entry, deps),
    failedUpgradeGate(name, kube, policy),
  ];
  const lastGates = gates.filter(({ id }) => id === 'drbd' || id === 'etcd-majority');
  // A resumed run does not drain a machine that already runs the target version.
  const unlessUpgraded = (step: Step): Step => ({
    ...step,
    check: async (past, signal) => (runsTarget(await find(entry, signal), target) ? done : step.check(past, signal)),
  });
  const pullInstaller = (signal: AbortSignal) => ensureInstaller(entry, { find, talos, target }, signal);
  // If the registry is down, the node stays in service.
  const pullFirst = (step: Step): Step => ({
    ...step,
    async apply(found, signal) {
      await pullInstaller(signal);
      await step.apply?.(found, signal);
    },
  });
  const upgrade = upgradeMachine({
    journal,
    pullInstaller,
    isMarked: (observation, signal) =>
      kube(async (client) =>
        hasStartedInThisBoot(await client.get('v1', 'Node', name, undefined, signal), observation),
      ),
    entry,
    target,
    find,
    talos,
    clock,
    recordFailure,
    hasGoneBack,
    gates,
    lastGates,
    after: [],
    markStarted: (observation, signal) => kube((client) => markUpgradeStarted(client, name, observation, signal)),
  });
  const cordonGates = [machineHealthyGate(entry, deps), ...drainGates(beside, kube)];
  const down = takeNodeDown(entry, deps, { after, gates: cordonGates, steps: [upgrade] }).map((step) =>
    step.id === upgrade.id ? step : unlessUpgraded(step.id === cordonStepId(name) ? pullFirst(step) : step),
  );
  const findUpgraded = findOnNewVersion({ entry, target, find, clock, recordFailure }, deps.wasStarted);
  const adapt = adaptConfig(entry, deps, { find: findUpgraded, after: [upgrade.id] });
  const settle = waitHealthy(entry, { spec, cluster, queryEtcd, clock, find: findUpgraded }, { after: [adapt.id] });
  const uncordon = withGate(nextBootGate(entry, deps), uncordonNode(name, kube, [settle.id], { isRepaired: true }));
  return [...down, adapt, settle, uncordon, ...checkVolumesAfterReboot(name, { spec, kube }, [uncordon.id])];
}

const withGate = (gate: Gate, step: Step): Step => ({ ...step, gates: [gate, ...(step.gates ?? [])] });

/**
 * Adds config that a newer Talos needs and the previous one did not support, such as a network probe when there is no
 * gateway.
 */
function adaptConfig(
  entry: MachineSpec,
  { spec, cluster, recordConfig, warn }: UpgradeDeps,
  { find, after }: { readonly find: FindMachine; readonly after: readonly string[] },
): Step {
  const adapt = fixKnownIssues({
    spec: { ...spec, machines: [entry] },
    after,
    talos: cluster.talos,
    recordConfig,
    warn,
  });
  const addsProbe = spec.network.gateway === undefined;
  return {
    ...adapt,
    id: `mend/${entry.name}`,
    title: `Adapt the machine config of ${entry.name} to the new Talos version`,
    machine: entry.name,
    // Longer than the limit for a machine to return, so that the more specific fault is reported.
    timeout: minutes(30),
    async check(past, signal) {
      const { stage } = await find(entry, signal);
      const verdict = await adapt.check(past, signal);
      return verdict.kind === 'todo' && addsProbe && stage !== 'running' ? blocked(stage) : verdict;
    },
    async apply(found, signal) {
      // The previous version may not be able to read the probe, so Talos must not fall back to it from now on.
      if (addsProbe)
        await cluster.talos(entry, async (client) => {
          const { fallback } = await readBootEntries(client, { signal });
          if (fallback !== undefined) await client.metaDelete(fallbackKey, { signal });
        });
      await adapt.apply?.(found, signal);
    },
  };
}

/**
 * Checks the boot entry before the uncordon. If `talos.version` is reverted after a failed upgrade, the machine runs
 * the target version, but its default boot entry may still be the broken one.
 */
function nextBootGate(entry: MachineSpec, deps: UpgradeDeps): Gate {
  const { cluster, find, journal } = deps;
  const target = targetOf(deps, entry);
  const gate = bootEntryGate(entry.name);
  return {
    ...gate,
    holdsLater: true,
    async check(_found, signal) {
      // A dry run evaluates this before the reboot, when the pending entry may belong to this upgrade.
      const observation = await find(entry, signal);
      if (!runsTarget(observation, target)) return pass;
      const pending = pendingImageOf(journal.pastOf(upgradeStepId(entry.name)).memory, observation) ?? 'none';
      const entries =
        pending === 'none'
          ? await cluster.talos(entry, (client) => readBootEntries(client, { signal }))
          : { booted: observation.version, next: 'the other GRUB slot' };
      return gate.check({ entries, isWritten: false }, signal);
    },
  };
}
