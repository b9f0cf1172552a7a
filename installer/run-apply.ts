import { basename, resolve } from 'node:path';
import type { ExitCode } from '../core/fault.ts';
import type { PlanView } from '../core/plan/plan-view.ts';
import { type Millis, renderDuration } from '../core/values/millis.ts';
import { spanBetween } from '../core/values/timestamp.ts';
import { withFingerprints } from '../rack/file/with-fingerprints.ts';
import type { Approval } from '../rack/run/approve-plan.ts';
import type { RackOptions, RackPorts } from '../rack/run/open-rack.ts';
import { operate } from '../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../rack/run/run-on-rack.ts';
import { servingPlatform } from './artifact/serving-platform.ts';
import { fullInstall, handOffOutcome, unpreparedPlan } from './plan/full-install.ts';
import { proposeInstall } from './plan/propose-install.ts';
import { ensureNoneJoins } from './plan/refuse-install.ts';
import { comparePlans } from './plan-file/compare-plans.ts';
import { type PlanFile, stalePlanAge } from './plan-file/plan-file.ts';
import { factsChanged, planOfOtherRack, rackFileChanged } from './plan-file/plan-file-faults.ts';
import { isSameRackFile } from './plan-file/rack-file-reference.ts';
import { ensureOverride } from './preflight/override.ts';

export interface ApplyOptions extends RackOptions {
  readonly approval: Approval;
  readonly discoveryTimeout: Millis;
  readonly file: PlanFile;
  /** Path of the plan file, as typed. */
  readonly planFile: string;
}

/**
 * Runs a saved install plan if nothing that it depends on has changed: the rack file and the files that it references;
 * each machine's identity, certificate, disk and disk contents; which disks are written; and the plan digest. It
 * prompts and resumes like `up`. Never throws.
 */
export const runApply = (options: ApplyOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(
    { ...options, rackFile: withFingerprints(options.rackFile, comparedIn(options.file.plan)) },
    ports,
    (complete) => servingPlatform(applyJob(complete)),
    options.discoveryTimeout,
  );

/** The fingerprints that were verified at planning time, which stay verified. */
const comparedIn = ({ machines }: PlanView): ReadonlyMap<string, string> =>
  new Map(
    machines.flatMap(({ name, fingerprint, known }) =>
      fingerprint === undefined || known?.kind !== 'compared' ? [] : [[name, fingerprint] as const],
    ),
  );

function applyJob(options: ApplyOptions): RackJob {
  const { file, planFile: path, rackFile, emit } = options;
  const { spec } = rackFile;
  // A plan file is user input, so its overrides are validated like those on the command line.
  const overridesOf = () => {
    const names = spec.machines.map(({ name }) => name);
    return file.overrides.map((override) => ensureOverride(override, names));
  };
  return operate({
    isFixed: () => true,
    readsVolumes: true,
    async steps(open) {
      if (spec.name !== file.plan.rack) throw planOfOtherRack({ path, rack: file.plan.rack, other: spec.name });
      const rack = { kind: file.kind, path: resolve(options.directory, basename(rackFile.file)), spec };
      if (!(await isSameRackFile(file.rackFile, rack, open.ports.files)))
        throw rackFileChanged({ path, rackFile: rackFile.file, isLegacy: file.rackFile.relativePath === undefined });
      overridesOf();
      return unpreparedPlan(open);
    },
    async propose(open) {
      const age = spanBetween(file.made, open.ports.clock.now().toISOString());
      if (age > stalePlanAge)
        emit({
          type: 'plan.doubted',
          reason: `The plan is ${renderDuration(age)} old; check that it is still what you want.`,
        });
      ensureNoneJoins(open);
      const request = {
        ...options,
        overrides: overridesOf(),
        planOf: await fullInstall(open),
        ...handOffOutcome(open),
      };
      const proposal = await proposeInstall(open, request);
      if ('early' in proposal) return proposal;
      return {
        ...proposal,
        async ensureReady() {
          const changes = await comparePlans(file, { spec, memory: open.memory, now: proposal });
          if (changes.length > 0) throw factsChanged({ path, changes });
          return proposal.ensureReady?.();
        },
      };
    },
  });
}
