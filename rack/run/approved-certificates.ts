import { defineFault } from '../../core/fault.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { Rack } from '../../core/machines/rack.ts';
import type { MachineProof, PlannedMachine, PlanView } from '../../core/plan/plan-view.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import type { ApprovedCertificate } from '../memory/approved-plans.ts';
import type { RackMemory } from '../memory/rack-memory.ts';

interface VerificationInputs {
  readonly spec: RackSpec;
  readonly rack: Rack;
  readonly memory: Pick<RackMemory, 'approvedCertificates' | 'installOf'>;
  /** Keyed by machine: the certificate fingerprint from its serial console. */
  readonly consoles?: ReadonlyMap<string, string>;
}

/**
 * The certificate fingerprint of each machine that may be sent a config. This includes a machine whose install started
 * in its current boot, because that may have had no effect.
 */
export const certificatesToTrust = ({ spec, rack, memory }: VerificationInputs): ReadonlyMap<string, string> =>
  new Map(
    spec.machines.flatMap((entry) => {
      const { fingerprint, bootMark } = talosOf(entry, spec, rack) ?? {};
      const past = memory.installOf(entry.name);
      const mayGetConfig = !past.isConfirmed && (!past.isUncertain || past.bootMark === bootMark);
      return fingerprint === undefined || !mayGetConfig ? [] : [[entry.name, fingerprint] as const];
    }),
  );

function talosOf(entry: MachineSpec, spec: RackSpec, rack: Rack): TalosObservation | undefined {
  const resolution = resolveMachine(entry, spec, rack);
  return resolution.kind === 'found' ? resolution.machine.talos : undefined;
}

/**
 * Adds to the plan how each machine was verified. Fingerprints are shown only for machines that may be sent a config.
 */
export function viewProofs(plan: PlanView, now: VerificationInputs): PlanView {
  const { spec, rack, memory, consoles } = now;
  const approved = memory.approvedCertificates();
  const shown = certificatesToTrust(now);
  const entries = new Map(spec.machines.map((entry) => [entry.name, entry]));
  const machines = plan.machines.map(({ fingerprint: _, ...planned }): PlannedMachine => {
    const entry = entries.get(planned.name);
    const talos = entry && talosOf(entry, spec, rack);
    const fingerprint = shown.get(planned.name);
    return {
      ...planned,
      ...(fingerprint === undefined ? {} : { fingerprint }),
      ...(entry === undefined || talos === undefined
        ? {}
        : {
            known:
              talos.mode === 'maintenance' && consoles?.get(entry.name) === talos.fingerprint
                ? { kind: 'proven', because: 'its serial console shows this certificate' }
                : proofOf(entry, talos, approved.get(entry.name), spec.network),
          }),
    };
  });
  return { ...plan, machines };
}

/** How a responding machine is verified without its serial console. */
function proofOf(
  { fingerprint: given }: MachineSpec,
  { mode, fingerprint }: TalosObservation,
  approved: ApprovedCertificate | undefined,
  { trustedBecause }: RackSpec['network'],
): MachineProof {
  if (mode === 'configured') return { kind: 'proven', because: 'it is authenticated by the cluster PKI' };
  if (given !== undefined && given === fingerprint)
    return { kind: 'compared', because: 'it presents the certificate that you specified' };
  if (approved?.by === 'prompt' && approved.fingerprint === fingerprint)
    return { kind: 'compared', because: 'you approved this certificate' };
  if (trustedBecause !== undefined) return { kind: 'trusted', because: trustedBecause };
  return { kind: 'claimed', because: 'its identity could be spoofed' };
}

export interface NewCertificates {
  /** The unapproved certificate of each machine that would get a config. */
  readonly fingerprints: Readonly<Record<string, string>>;
  /** Machines that had a different certificate when they were approved. */
  readonly changed: readonly string[];
  /** Unverified control planes on a network that is not declared trusted. */
  readonly claimed: readonly string[];
}

/** The certificates that need approval in a plan. Pure. */
export function newCertificates(
  { machines }: PlanView,
  memory: Pick<RackMemory, 'approvedCertificates'>,
): NewCertificates {
  const approved = memory.approvedCertificates();
  const fresh = machines.flatMap(({ name, role, fingerprint, known, blockedBy }) =>
    fingerprint === undefined || blockedBy !== undefined || approved.get(name)?.fingerprint === fingerprint
      ? []
      : [{ name, fingerprint, isClaimed: role === 'controlplane' && known?.kind === 'claimed' }],
  );
  return {
    fingerprints: Object.fromEntries(fresh.map(({ name, fingerprint }) => [name, fingerprint])),
    changed: fresh.flatMap(({ name }) => (approved.has(name) && !approved.get(name)?.wasInstalled ? [name] : [])),
    claimed: fresh.flatMap(({ name, isClaimed }) => (isClaimed ? [name] : [])),
  };
}

/** `--yes` does not count as comparing a certificate with the console. */
export const notCompared = defineFault<{ names: readonly string[] }>('installer/not-compared', {
  kind: 'operator',
  exitCode: 3,
  title: ({ names }) => `Unverified certificate on ${names.join(', ')}: control planes receive the cluster secrets`,
  state: () => 'Nothing was written to any machine.',
  remedy: ({ names }) =>
    `Compare each fingerprint with the machine console, then run the same command without --yes, or with --fingerprint ${names[0] ?? 'MACHINE'}=… for each machine. If no untrusted host can be on this network, set network.trustedBecause in the rack file.`,
});
