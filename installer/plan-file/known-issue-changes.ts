import pLimit from 'p-limit';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Random } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { contractOf, diffConfigs, fixKnownConfigIssues } from '../../talos/index.ts';

interface KnownIssueInput {
  readonly spec: RackSpec;
  readonly random: Random;
  /** Reads the running config of a machine; `undefined` if it is not installed or not reachable. */
  readonly configOf: (machine: MachineSpec) => Promise<string | undefined>;
}

/** Adds to a plan, as a diff per installed machine, the config changes that its `settings` step would make. */
export async function withKnownIssueChanges(
  view: PlanView,
  { spec, random, configOf }: KnownIssueInput,
): Promise<PlanView> {
  if (!view.steps.some(({ id }) => id === 'settings')) return view;
  const options = { minor: contractOf(spec.talos.version), random };
  const entries = new Map(spec.machines.map((machine) => [machine.name, machine]));
  const machines = await pLimit(32).map(view.machines, async (planned) => {
    const machine = entries.get(planned.name);
    const running = machine === undefined ? undefined : await configOf(machine);
    if (machine === undefined || running === undefined) return planned;
    const { config } = fixKnownConfigIssues(running, { spec, machine });
    return config === running ? planned : { ...planned, changes: diffConfigs(running, config, options) };
  });
  return { ...view, machines };
}
