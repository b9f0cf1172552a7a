import { supportWarnings } from '../../cluster/index.ts';
import type { ExitCode } from '../../core/fault.ts';
import { ensureMachine } from '../../rack/machines/matching/ensure-machine.ts';
import type { RackPorts } from '../../rack/run/open-rack.ts';
import { type RackJob, runOnRack } from '../../rack/run/run-on-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { uncordonOnExit } from '../disruption/uncordon-on-exit.ts';
import { rollOutConfig } from './config/roll-out-config.ts';
import { type KubernetesOptions, upgradeKubernetes } from './kubernetes/upgrade-kubernetes.ts';
import { upgradeTalos } from './talos/upgrade-talos.ts';
import type { UpgradeOptions } from './upgrade-options.ts';
import { orderParts, type UpgradePart } from './upgrade-parts.ts';
import { withRackRegistry } from './with-rack-registry.ts';

const jobs: Readonly<Record<UpgradePart, (options: UpgradeOptions & KubernetesOptions) => RackJob>> = {
  os: upgradeTalos,
  kubernetes: upgradeKubernetes,
  config: rollOutConfig,
};

type Options = UpgradeOptions &
  KubernetesOptions & {
    readonly parts: readonly UpgradePart[];
    /** Amends the outcome after all parts have succeeded or were shown. */
    readonly finish?: (outcome: RunOutcome) => RunOutcome;
  };

/** Upgrades the machines of a cluster to match the rack file. Never throws. */
export const runUpgrade = (given: Options, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(given, ports, (options) => {
    // `--stage` applies only to Talos, the only part with an installer to pre-pull.
    const parts = options.isStaged ? options.parts.filter((part) => part === 'os') : options.parts;
    return uncordonOnExit(runPartsInSequence({ ...options, parts }, ports));
  });

/** Runs the parts in sequence. Each has its own plan and confirmation prompt. */
const runPartsInSequence = (options: Options, { clock }: RackPorts): RackJob => ({
  // The catalog of an air-gapped rack's registry is signed with a key that is derived from the secrets.
  ...(options.rackFile.spec.airGap === undefined && { acceptsTalosconfig: true }),
  async steps(rack) {
    const { only, pace, rackFile, parts } = options;
    for (const name of [...only, ...(pace.canary === undefined ? [] : [pace.canary])])
      ensureMachine(rackFile.spec, name);
    return (await Promise.all(parts.map((part) => jobs[part](options).steps(rack)))).flat();
  },
  async work(rack) {
    for (const reason of supportWarnings(options.rackFile.spec, clock.now()))
      options.emit({ type: 'plan.doubted', reason });
    const outcomes: RunOutcome[] = [];
    // The Talos part reads every machine itself, so the background poll would read them twice.
    if (options.parts.includes('os') && options.only.length === 0)
      rack.watch.leaveToSteps(options.rackFile.spec.machines.map(({ address }) => address));
    const order = await orderParts(options.parts, rack);
    const phases = order.map((part, at) => () => jobs[part]({ ...options, before: order.slice(0, at) }).work(rack));
    for (const phase of await withRackRegistry(phases, rack, options)) {
      const outcome = await phase();
      if (outcome.kind !== 'done' && outcome.kind !== 'shown') return outcome;
      outcomes.push(outcome);
    }
    const combined = combineOutcomes(outcomes);
    return options.finish?.(combined) ?? combined;
  },
});

/** Combines the outcomes of the parts: what was done, or else the number of pending steps. */
function combineOutcomes(outcomes: readonly RunOutcome[]): RunOutcome {
  const done = outcomes.filter((outcome) => outcome.kind === 'done');
  if (done.length > 0) return { kind: 'done', what: done.map(({ what }) => what).join('; ') };
  return { kind: 'shown', steps: outcomes.reduce((sum, one) => sum + (one.kind === 'shown' ? one.steps : 0), 0) };
}
