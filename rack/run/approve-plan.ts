import type { Emit } from '../../core/event.ts';
import { defineFault } from '../../core/fault.ts';
import { type InstallDisk, writtenDisks } from '../../core/machines/machine.ts';
import type { PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import type { RackMemory } from '../memory/rack-memory.ts';
import { newCertificates, notCompared } from './approved-certificates.ts';
import type { DisksToWrite } from './view-plan.ts';

export interface Approval {
  /** `--yes`: skips the prompt, but never approves data loss. */
  readonly yes: boolean;
  /** Each `--confirm NAME`: a machine whose data may be lost, or the rack name for all of them. */
  readonly confirm: readonly string[];
  /** Prompts the operator, who must type the name of each machine that would lose data. */
  readonly prompt: (
    plan: PlanView,
    confirmation: { readonly needsTypedNames: readonly string[] },
  ) => Promise<'yes' | 'no'>;
}

/** How long a disk approval stays valid before its install starts: the day on which the plan was reviewed. */
export const approvalTtl: Millis = minutes(24 * 60);
/** Tolerated clock skew between the hosts of two operators. */
const maxClockSkew: Millis = minutes(5);

const notApproved = defineFault<{ losing: readonly string[]; instead: string; does: string }>(
  'installer/not-approved',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ losing, does }) =>
      losing.length === 0 ? 'The plan was not approved' : `The plan was not approved: it ${does} ${losing.join(', ')}`,
    state: () => 'Nothing was written to any machine.',
    remedy: ({ losing, instead }) =>
      losing.length === 0
        ? 'Run the same command again and answer y, or pass --yes.'
        : `Run the same command again and type each of these names, or pass --yes --confirm ${instead}.`,
  },
);

/**
 * Gets approval for a plan, from the flags or by prompting. Each machine in `losing` must be confirmed by name. `does`
 * describes an irreversible action other than wiping disks; with it, the rack name does not confirm all machines.
 * Returns the source of the approval. Fault: `installer/not-approved`.
 */
export async function requestApproval(
  plan: PlanView,
  losing: readonly string[],
  approval: Approval,
  does?: string,
): Promise<'flags' | 'prompt'> {
  const { yes, confirm, prompt } = approval;
  const isForAll = does === undefined && confirm.includes(plan.rack);
  const needsTypedNames = isForAll ? [] : losing.filter((name) => !confirm.includes(name));
  if (yes && needsTypedNames.length === 0) return 'flags';
  if ((await prompt(plan, { needsTypedNames })) === 'no') {
    const instead = does === undefined ? plan.rack : (losing[0] ?? '');
    throw notApproved({ losing, instead, does: does ?? 'destroys the data on the disks of' });
  }
  return 'prompt';
}

export interface ApprovalDeps {
  readonly memory: RackMemory;
  readonly approval: Approval;
  readonly settings: Memory;
  readonly clock: Pick<Clock, 'now'>;
  readonly emit: Emit;
}

/**
 * Returns the approved disk of each machine: those in this plan and those whose install has started.
 * A recorded approval is reused while machine, disk and contents are unchanged, for one day, or indefinitely once the
 * install has started. A changed certificate always needs a new approval. Faults: `installer/not-approved`,
 * `installer/not-compared`.
 */
export async function approvePlan(
  plan: PlanView,
  disks: DisksToWrite,
  { memory, approval, settings, clock, emit }: ApprovalDeps,
): Promise<ReadonlyMap<string, DiskId>> {
  const approved = memory.approvedDisks();
  const last = memory.lastPlan();
  const planned = new Map(plan.machines.map((machine) => [machine.name, identityOf(machine)]));
  const isCovered = ([name, { disk, id }]: readonly [string, { disk: InstallDisk; id: DiskId }]) => {
    const known = approved.get(name);
    const isSame = known?.id === id && known.machine !== undefined && known.machine === planned.get(name);
    return isSame && (known.found === foundOn(disk) || memory.installOf(name).isUncertain);
  };
  const isOld = (name: string) => {
    const given = parseTimestamp(approved.get(name)?.at ?? '');
    if (given === undefined || memory.installOf(name).isUncertain) return false;
    const age = clock.now().getTime() - given;
    return age > approvalTtl || age + maxClockSkew < 0;
  };
  const old = [...disks].filter((one) => isCovered(one) && isOld(one[0])).map(([name]) => name);
  if (old.length > 0) emit({ type: 'plan.doubted', reason: approvalExpiredWarning(old) });
  const certificates = newCertificates(plan, memory);
  const { changed, claimed } = certificates;
  if (changed.length > 0) emit({ type: 'plan.doubted', reason: certificateChangedWarning(changed) });
  const hasNoNewCertificates = Object.keys(certificates.fingerprints).length === 0;
  const isAlreadyApproved = [...disks].every(isCovered) && old.length === 0 && hasNoNewCertificates;
  const losing = [...disks]
    .filter(([, { disk }]) => writtenDisks(disk).some(({ signatures }) => signatures.length > 0))
    .map(([name]) => name);
  const by = isAlreadyApproved ? 'an earlier run' : await requestApproval(plan, losing, approval);
  if (by === 'flags' && claimed.length > 0) throw notCompared({ names: claimed });
  // Earlier disk approvals are left as they are, but a changed plan digest or changed settings are still recorded.
  const fresh = isAlreadyApproved ? [] : [...disks];
  const isNew = last?.plan !== plan.digest || textOf(last.settings) !== textOf(settings);
  if (!isAlreadyApproved || isNew) {
    await memory.recordApproval({
      plan: plan.digest,
      by,
      disks: Object.fromEntries(fresh.map(([name, { id }]) => [name, id])),
      found: Object.fromEntries(fresh.map(([name, { disk }]) => [name, foundOn(disk)])),
      machines: Object.fromEntries(fresh.map(([name]) => [name, planned.get(name) ?? 'unknown'])),
      certificates: certificates.fingerprints,
      settings,
    });
  }
  const started = [...approved]
    .filter(([name]) => memory.installOf(name).wasStarted)
    .map(([name, { id }]) => [name, id] as const);
  return new Map([...started, ...[...disks].map(([name, { id }]) => [name, id] as const)]);
}

const approvalExpiredWarning = (names: readonly string[]) =>
  `The disks of ${names.join(', ')} were approved more than a day ago or with a wrong clock, so they must be approved again.`;

const certificateChangedWarning = (names: readonly string[]) =>
  `${names.join(', ')} presented a different certificate when the plan was approved. Talos issues a new one on each boot, address change and clock change, but this could also be a different machine.`;

export const foundOn = (disk: InstallDisk): string =>
  writtenDisks(disk)
    .map(({ signatures }) => (signatures.length === 0 ? 'nothing' : signatures.join(', ')))
    .join('; on its mirror ');

/** The machine's identity, role and address. An identical disk in another machine is a different disk. */
const identityOf = ({ role, address, uuid = 'none', macs }: PlannedMachine) =>
  `${role} ${address}, UUID ${uuid}, MAC ${macs.toSorted().join(' ')}`;

const textOf = (settings: Memory) => JSON.stringify(Object.entries(settings).sort(([a], [b]) => (a < b ? -1 : 1)));
