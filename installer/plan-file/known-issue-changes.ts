import type { Rack } from '../../core/machines/rack.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { resolveMachine } from '../../rack/machines/matching/resolve-machines.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { contractOf, diffConfigs, fixKnownConfigIssues } from '../../talos/index.ts';
import { runningConfig } from './plan-changes.ts';

/** Adds to a plan, as a diff per installed machine, the config changes that its `settings` step would make. */
export async function withKnownIssueChanges(view: PlanView, open: OpenRack, rack: Rack): Promise<PlanView> {
  if (!view.steps.some(({ id }) => id === 'settings')) return view;
  const { spec } = open.options.rackFile;
  const options = { minor: contractOf(spec.talos.version), random: open.ports.random };
  const machines = await Promise.all(
    view.machines.map(async (planned) => {
      const machine = spec.machines.find(({ name }) => name === planned.name);
      if (machine === undefined) return planned;
      const resolution = resolveMachine(machine, spec, rack);
      if (resolution.kind !== 'found' || resolution.machine.talos?.mode !== 'configured') return planned;
      const running = await runningConfig(open, machine);
      if (running === undefined) return planned;
      const { config } = fixKnownConfigIssues(running, { spec, machine });
      return config === running ? planned : { ...planned, changes: diffConfigs(running, config, options) };
    }),
  );
  return { ...view, machines };
}
