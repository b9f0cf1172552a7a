import type { ExitCode } from '../core/fault.ts';
import type { Millis } from '../core/values/millis.ts';
import type { Approval } from '../rack/run/approve-plan.ts';
import type { RackOptions, RackPorts } from '../rack/run/open-rack.ts';
import { runProposal } from '../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../rack/run/run-on-rack.ts';
import { fullInstall, unpreparedPlan } from './plan/full-install.ts';
import { proposeInstall } from './plan/propose-install.ts';
import { ensureNoneJoins } from './plan/refuse-install.ts';
import { planChanges } from './plan-file/plan-changes.ts';
import { factsOf } from './plan-file/plan-facts.ts';
import { renderPlanFile } from './plan-file/plan-file.ts';
import { referToRackFile } from './plan-file/rack-file-reference.ts';
import { parseOverrides } from './preflight/override.ts';

export interface PlanInstallOptions extends RackOptions {
  readonly discoveryTimeout: Millis;
  /** `CHECK[@MACHINE]=REASON`, as typed. */
  readonly overrides: readonly string[];
  /** Absolute path of the rack file. */
  readonly rackFilePath: string;
  /** Where to write the plan file: as YAML for a .yaml or .yml name, otherwise as JSON. */
  readonly planFile: string;
}

/**
 * Shows what an install would do and saves the plan to a file, changing nothing else. Exits with code 2 if there is
 * something to do.
 */
export const runPlanInstall = (options: PlanInstallOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack({ ...options, readOnly: true }, ports, planJob, options.discoveryTimeout);

const noApproval: Approval = { yes: false, confirm: [], prompt: async () => 'no' };

const planJob = (options: PlanInstallOptions): RackJob => ({
  isFixed: () => true,
  readsVolumes: true,
  async steps(open) {
    parseOverrides(options);
    return unpreparedPlan(open);
  },
  async work(open) {
    ensureNoneJoins(open);
    const overrides = parseOverrides(options);
    const planOf = await fullInstall(open);
    const proposal = await proposeInstall(open, { ...options, overrides, planOf, approval: noApproval, done: '' });
    if ('early' in proposal) return proposal.early;
    const changes = await planChanges(open, proposal);
    const machines = proposal.view.machines.map((machine) => {
      const own = changes.get(machine.name);
      return own === undefined ? machine : { ...machine, changes: own };
    });
    const plan = { ...proposal.view, machines };
    const outcome = await runProposal(open, { ...proposal, view: plan });
    if (outcome.kind !== 'shown' || outcome.steps === 0) return outcome;
    const { planFile, rackFilePath, rackFile, emit } = options;
    const { clock, files } = open.ports;
    const text = await renderPlanFile(
      {
        apiVersion: 'rackwright.dev/v1alpha1',
        kind: 'InstallPlan',
        made: clock.now().toISOString(),
        rackFile: await referToRackFile(
          { kind: 'InstallPlan', path: rackFilePath, spec: rackFile.spec },
          planFile,
          files,
        ),
        overrides,
        facts: factsOf(rackFile.spec, proposal.rack),
        plan,
      },
      /\.ya?ml$/.test(planFile) ? 'yaml' : 'json',
    );
    await files.writeAtomically(planFile, text, 0o600);
    emit({ type: 'file.written', path: planFile, what: 'plan file' });
    return { ...outcome, next: `rackwright apply ${planFile}` };
  },
});
