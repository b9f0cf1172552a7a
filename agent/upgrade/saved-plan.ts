import { basename, resolve } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { legacyPlanNote } from '../../installer/plan-file/plan-file-faults.ts';
import { isSameRackFile, referToRackFile } from '../../installer/plan-file/rack-file-reference.ts';
import type { RackOptions } from '../../rack/run/open-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { renderUpgradePlan, type UpgradePlanFile } from './upgrade-plan-file.ts';

const notAsPlanned = defineFault<{ path: string; changes: readonly string[] }>('agent/not-as-planned', {
  kind: 'operator',
  exitCode: 3,
  title: ({ path, changes }) => `The plan ${path} is out of date: ${changes.join('; ')}`,
  state: () => 'This run did not start any step of it.',
  remedy: () => 'Check that these changes are expected, then create a new plan: rackwright plan upgrade RACK.yaml',
});

type PlanHook = Pick<RackOptions, 'validatePlan'>;

/** Saves each plan of a run to a file, for `enforceSavedPlan`. `finish` reports the file once all are saved. */
export function savePlans(
  {
    path,
    rackFilePath,
    flags,
  }: { readonly path: string; readonly rackFilePath: string } & Pick<UpgradePlanFile, 'flags'>,
  { rackFile, emit }: Pick<RackOptions, 'rackFile' | 'emit'>,
  { files, clock }: { readonly files: Pick<Files, 'readText' | 'writeAtomically'>; readonly clock: Pick<Clock, 'now'> },
): PlanHook & { readonly finish: (outcome: RunOutcome) => RunOutcome } {
  const plans: PlanView[] = [];
  return {
    async validatePlan(plan) {
      plans.push(plan);
      const text = await renderUpgradePlan(
        {
          made: clock.now().toISOString(),
          rackFile: await referToRackFile(
            { kind: 'UpgradePlan', path: rackFilePath, spec: rackFile.spec },
            path,
            files,
          ),
          flags,
          plans,
        },
        /\.ya?ml$/.test(path) ? 'yaml' : 'json',
      );
      await files.writeAtomically(path, text, 0o600);
    },
    finish(outcome) {
      if (plans.length === 0) return outcome;
      emit({ type: 'file.written', path, what: 'plan file' });
      return outcome.kind === 'shown' ? { ...outcome, next: `rackwright apply ${path}` } : outcome;
    },
  };
}

/** Restricts a run to what the saved plan contains. Fault `agent/not-as-planned`. */
export function enforceSavedPlan(
  path: string,
  file: UpgradePlanFile,
  { rackFile, directory }: Pick<RackOptions, 'rackFile' | 'directory'>,
  files: Pick<Files, 'readText'>,
): PlanHook {
  const left = [...file.plans];
  const rack = { kind: file.kind, path: resolve(directory, basename(rackFile.file)), spec: rackFile.spec };
  const changed = `${rackFile.file} has changed${file.rackFile.relativePath === undefined ? legacyPlanNote : ''}`;
  let isSame: boolean | undefined;
  return {
    async validatePlan(plan) {
      // Checked once: later parts run from the rack file as it was loaded, even if it is edited meanwhile.
      isSame ??= await isSameRackFile(file.rackFile, rack, files);
      const changes = isSame ? changesSince(left.shift(), plan) : [changed];
      if (changes.length > 0) throw notAsPlanned({ path, changes });
    },
  };
}

/**
 * Lists how the current plan deviates from the saved one: a name belongs to another machine, or a change was not
 * planned or starts from another state. Changes that are already done are not deviations, so an interrupted run can
 * resume.
 */
export const changesSince = (planned: PlanView | undefined, now: PlanView): readonly string[] =>
  now.machines.flatMap((machine) => {
    const { name, changes = [] } = machine;
    if (changes.length === 0) return [];
    const before = planned?.machines.find((one) => one.name === name);
    if (before === undefined) return [`${name} is not in the plan`];
    if (identityOf(before) !== identityOf(machine))
      return [`${name} was ${identityOf(before)} and is ${identityOf(machine)}`];
    const known = new Set((before.changes ?? []).map((change) => JSON.stringify(changeKey(change))));
    return changes
      .filter((change) => !known.has(JSON.stringify(changeKey(change))))
      .map(
        ({ path, before: runs = 'nothing', after = 'nothing' }) =>
          `${name}: ${path} is now ${runs} and would become ${after}`,
      );
  });

type Change = NonNullable<PlannedMachine['changes']>[number];
const changeKey = ({ document, path, before, after }: Change) => [document, path, before ?? null, after ?? null];

const identityOf = ({ uuid = 'without a UUID', macs, address, role }: PlannedMachine): string =>
  `${role} ${uuid} ${macs.toSorted().join(' ')} at ${address}`;
