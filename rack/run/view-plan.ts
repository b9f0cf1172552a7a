import { sha256Hex } from '../../core/journal/journal.ts';
import type { Disk, InstallDisk } from '../../core/machines/machine.ts';
import type { Rack } from '../../core/machines/rack.ts';
import type { CheckResult } from '../../core/plan/check-result.ts';
import type { PlannedDisk, PlannedMachine, PlannedPartition, PlanView } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type DiskId, resolveDisk } from '../machines/matching/resolve-disk.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import type { RackMemory } from '../memory/rack-memory.ts';
import { estimatedMinutes, estimatePlan, type MeasuredMinutes } from './estimate-steps.ts';

/** The disks that a plan writes, by machine. The operator approves them and the journal records them. */
export type DisksToWrite = ReadonlyMap<string, { readonly disk: InstallDisk; readonly id: DiskId }>;

/** Resolves the install disk of each machine in maintenance mode. Machines that run from disk are not written. */
export function disksToWrite(spec: RackSpec, rack: Rack, memory: Pick<RackMemory, 'installOf'>): DisksToWrite {
  const disks = new Map<string, { disk: Disk; id: DiskId }>();
  for (const entry of spec.machines) {
    const resolution = resolveMachine(entry, spec, rack);
    if (resolution.kind !== 'found' || resolution.machine.talos?.mode !== 'maintenance') continue;
    // A started install is repeated only if it had no effect, and then its disk is already approved.
    if (memory.installOf(entry.name).wasStarted) continue;
    const choice = resolveDisk(entry.disk, resolution.machine.talos.disks);
    if (choice.kind === 'one') disks.set(entry.name, { disk: choice.disk, id: choice.id });
  }
  return disks;
}

export interface PlanViewInputs {
  readonly spec: RackSpec;
  readonly rack: Rack;
  readonly disks: DisksToWrite;
  /** Keyed by machine: the disks that are wiped in addition to the one in `disks`. */
  readonly otherDisks?: ReadonlyMap<string, readonly { readonly disk: Disk; readonly id: DiskId }[]>;
  /** Keyed by machine: the partition that is wiped on a disk that is otherwise kept. */
  readonly partitions?: ReadonlyMap<string, PlannedPartition> | undefined;
  readonly checks: readonly CheckResult[];
  /** Keyed by machine: the checks that block writes to it. */
  readonly blocked: ReadonlyMap<string, readonly string[]>;
  readonly learned?: MeasuredMinutes;
}

/**
 * SHA-256 of what is written where: each machine, its identity and address, and the disk that `diskOf` returns for it.
 */
export const digestPlan = (
  spec: RackSpec,
  machines: readonly PlannedMachine[],
  diskOf: (name: string) => string | undefined,
): Promise<string> => {
  const approved = machines.map(({ name, role, address, macs, uuid }) => [
    ...[name, role, address, macs.toSorted(), uuid],
    diskOf(name),
  ]);
  return sha256Hex(JSON.stringify([spec.name, spec.talos, spec.network.endpoint ?? spec.network.vip, approved]));
};

/** Builds the plan view shown to the operator. */
export async function viewPlan(
  { spec, rack, disks, otherDisks, partitions, checks, blocked, learned }: PlanViewInputs,
  plan: Plan,
): Promise<PlanView> {
  const machines = spec.machines.map((entry): PlannedMachine => {
    const resolution = resolveMachine(entry, spec, rack);
    const machine = resolution.kind === 'found' ? resolution.machine : undefined;
    const chosen = disks.get(entry.name);
    const others = [chosen?.disk.mirror ?? [], (otherDisks?.get(entry.name) ?? []).map(({ disk }) => disk)].flat();
    const partition = partitions?.get(entry.name);
    const blockedBy = blocked.get(entry.name);
    const fingerprint = machine?.talos?.fingerprint;
    return {
      name: entry.name,
      role: entry.role,
      from: machine?.address ?? 'unknown',
      address: entry.address,
      macs: machine?.macs ?? [],
      ...(machine?.uuid === undefined ? {} : { uuid: machine.uuid }),
      ...(fingerprint === undefined ? {} : { fingerprint }),
      ...(chosen === undefined ? {} : { writes: viewDisk(chosen.disk) }),
      ...(others.length === 0 ? {} : { pool: others.map(viewDisk) }),
      ...(partition === undefined ? {} : { wipesPartition: partition }),
      ...(blockedBy === undefined ? {} : { blockedBy }),
    };
  });
  const wipedOn = (name: string) =>
    [disks.get(name), ...(otherDisks?.get(name) ?? [])].flatMap((one) => one?.id ?? []).join() ||
    partitions?.get(name)?.label;
  return {
    rack: spec.name,
    digest: await digestPlan(spec, machines, wipedOn),
    machines,
    steps: plan.map(({ id, title, machine, after, gates = [] }) => {
      const minutes = estimatedMinutes(id, learned);
      return {
        id,
        title,
        ...(machine === undefined ? {} : { machine }),
        after,
        ...(gates.length === 0 ? {} : { gates: gates.map((gate) => ({ id: gate.id, title: gate.title })) }),
        ...(minutes === 0 ? {} : { estimatedMinutes: minutes }),
      };
    }),
    checks,
    estimatedMinutes: disks.size === 0 ? 0 : estimatePlan(plan),
  };
}

export const viewDisk = ({ path, serial, wwid, model, sizeBytes, signatures }: Disk): PlannedDisk => ({
  path,
  ...(serial === undefined ? {} : { serial }),
  ...(wwid === undefined ? {} : { wwid }),
  ...(model === undefined ? {} : { model }),
  sizeBytes: String(sizeBytes),
  signatures,
});
