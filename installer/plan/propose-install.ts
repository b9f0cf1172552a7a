import type { Rack } from '../../core/machines/rack.ts';
import { checkPlan } from '../../core/plan/check-plan.ts';
import { type CheckResult, isBlocking } from '../../core/plan/check-result.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { Millis } from '../../core/values/millis.ts';
import { discoverRack } from '../../rack/discovery/discover-rack.ts';
import { withFingerprints } from '../../rack/file/with-fingerprints.ts';
import type { DiskId } from '../../rack/machines/matching/resolve-disk.ts';
import { machineOf, settingsAfter } from '../../rack/memory/check-settings.ts';
import { ensureNoRotation } from '../../rack/memory/secrets/ca-rotation.ts';
import { readConsoles } from '../../rack/power/read-consoles.ts';
import { type Approval, approvePlan, foundOn } from '../../rack/run/approve-plan.ts';
import { certificatesToTrust, viewProofs } from '../../rack/run/approved-certificates.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { Proposal } from '../../rack/run/operate.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { type DisksToWrite, disksToWrite, viewPlan } from '../../rack/run/view-plan.ts';
import { ensureContent } from '../bundle/rack-registry/ensure-content.ts';
import type { PlannedFacts } from '../gates/planned-facts.ts';
import { withKnownIssueChanges } from '../plan-file/known-issue-changes.ts';
import { installedConfig } from '../plan-file/plan-changes.ts';
import { catalog } from '../preflight/catalog.ts';
import { checksFailed } from '../preflight/check-faults.ts';
import type { Override } from '../preflight/override.ts';
import { probeRack } from '../preflight/probes/probe-rack.ts';
import { checkMachine, checkRack, describeBlockers } from '../preflight/run-checks.ts';
import { installDeps } from './install-deps.ts';
import type { InstallDeps } from './install-plan.ts';
import { ensureNoneReturned } from './refuse-install.ts';

export interface InstallRequest {
  readonly overrides: readonly Override[];
  readonly discoveryTimeout: Millis;
  readonly approval: Approval;
  readonly planOf: (deps: InstallDeps) => Plan;
  /** Selects the machines to wait for and install. Default: all in the rack file. */
  readonly concerns?: (machine: string) => boolean;
  /** The message for a successful run. */
  readonly done: string;
  readonly next?: string;
}

/** A fully checked install plan. Its approval is the disk that may be written, by machine name. */
export interface InstallProposal extends Proposal<ReadonlyMap<string, DiskId>> {
  readonly rack: Rack;
  /** Excludes the machines that a preflight check blocks. */
  readonly disks: DisksToWrite;
}

/**
 * Discovers the machines and runs all probes and preflight checks before the first write. The proposal fails with
 * `installer/checks-failed` if a rack check blocks, or if every machine is blocked.
 */
export async function proposeInstall(
  open: OpenRack,
  { overrides, discoveryTimeout, approval, planOf, concerns, done, next }: InstallRequest,
): Promise<InstallProposal | { readonly early: RunOutcome }> {
  const { memory, ports, options } = open;
  const { emit, pause } = options;
  const { spec } = options.rackFile;
  await ensureNoRotation(open.secrets);
  // A joining machine needs only its own images, and must not wait for an unrelated chart.
  await ensureContent(open, concerns === undefined ? 'all' : { releases: [spec.talos.version] });
  const found = await discoverRack(open, discoveryTimeout, concerns);
  if ('early' in found) return found;
  const { rack } = found;
  const consoles = await readConsoles(open, rack);
  ensureNoneReturned(open, rack);
  const wanted = new Map([...disksToWrite(spec, rack, memory)].filter(([name]) => concerns?.(name) ?? true));
  const names = [...wanted.keys()];

  const checks: CheckResult[] = [];
  if (names.length > 0) {
    const probes = await probeRack(names, { spec, rack, ports, signal: pause });
    const { spec: compared } = withFingerprints(options.rackFile, consoles, 'where none was given');
    const input = { spec: compared, rack, probes, overrides, now: ports.clock.now().getTime() };
    checks.push(...checkRack(input), ...names.flatMap((name) => checkMachine(name, input)));
    for (const result of checks) {
      const isFinal = catalog.get(result.check)?.isFinal === true;
      emit({ type: 'check.finished', ...result, ...(isFinal ? { isFinal } : {}) });
    }
  }
  if (pause.aborted) return { early: { kind: 'interrupted' } };
  const blocked = new Map(
    names.flatMap((name) => {
      const by = checks.filter((result) => result.machine === name && isBlocking(result)).map(({ check }) => check);
      return by.length === 0 ? [] : [[name, by] as const];
    }),
  );
  const disks = new Map([...wanted].filter(([name]) => !blocked.has(name)));
  const now = { spec, rack, memory, consoles };
  const planned: PlannedFacts = {
    checks,
    overrides,
    certificates: certificatesToTrust(now),
    contents: new Map([...disks].map(([name, { disk }]) => [name, foundOn(disk)])),
  };
  const steps = planOf(installDeps(open, { planned }));
  const isDone = names.length === 0 && (await isAllDone(steps, open));
  // Machines outside this install keep their recorded settings.
  const isApplied = (path: string) => concerns?.(machineOf(path)?.name ?? '') ?? true;
  const settings = settingsAfter(spec, memory, isApplied);
  const shown = viewProofs(await viewPlan({ spec, rack, disks, checks, blocked }, isDone ? [] : steps), now);
  const view = await withKnownIssueChanges(shown, {
    spec,
    random: ports.random,
    configOf: (machine) => installedConfig(open, rack, machine),
  });
  return {
    rack,
    view,
    disks,
    async ensureReady() {
      await memory.recordOverrides(checks);
      const rackResults = checks.filter(({ machine }) => machine === undefined);
      const isNothingLeft = names.length > 0 && disks.size === 0;
      const failed = describeBlockers(isNothingLeft ? checks : rackResults);
      if (failed.length > 0) throw checksFailed({ failed });
      return undefined;
    },
    approve: () => approvePlan(view, disks, { memory, approval, settings, clock: ports.clock, emit }),
    assumed: new Map([...disks].map(([name, { id }]) => [name, id])),
    plan: (approved) => planOf(installDeps(open, { approved, planned })),
    done,
    ...(next === undefined ? {} : { next }),
  };
}

/** Whether every step is done and confirmed in the journal. An unconfirmed step needs a run to record it. */
async function isAllDone(steps: Plan, { journal, options }: OpenRack): Promise<boolean> {
  const isKnown = steps.every(({ id }) => journal.pastOf(id).confirmed && !journal.pastOf(id).uncertain);
  return isKnown && (await checkPlan(steps, journal, options.stop)).open.length === 0;
}
