import type { JournalEntry } from '../../core/journal/journal.ts';
import type { Memory } from '../../core/plan/step.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import { installStepId } from './machine-history.ts';

/** A disk that the operator approved for writing. */
export interface ApprovedDisk {
  readonly id: DiskId;
  /** Time of approval (ISO 8601). */
  readonly at: string;
  /** Its contents at that time. */
  readonly found: string | undefined;
  /** The machine's identity, role and address at that time. */
  readonly machine: string | undefined;
}

/** The last approved plan: its digest, the cluster settings (see `settingsOf`) and the disks that it writes. */
export const lastPlan = (
  entries: readonly Pick<JournalEntry, 'record'>[],
): { readonly plan: string; readonly settings: Memory; readonly disks: Memory } | undefined => {
  const { record } = entries.findLast((entry) => entry.record.type === 'plan.approved') ?? {};
  return record?.type === 'plan.approved' ? record : undefined;
};

/**
 * The last approved disk of each machine, across all runs. An approval covers one install. It lapses when that install
 * is permitted again or the machine is reset, because the disk may have new data by then.
 */
export function approvedDisks(
  entries: readonly Pick<JournalEntry, 'at' | 'record'>[],
): ReadonlyMap<string, ApprovedDisk> {
  const approved = new Map<string, ApprovedDisk>();
  for (const { at, record } of entries) {
    if (record.type === 'plan.approved') {
      for (const [name, id] of Object.entries(record.disks))
        approved.set(name, { id: id as DiskId, at, found: record.found[name], machine: record.machines?.[name] });
    }
    const [kind, name = ''] = 'step' in record ? record.step.split('/') : [];
    if (record.type === 'step.permitted' && kind === 'install') approved.delete(name);
    if (record.type === 'step.started' && kind === 'reset') approved.delete(name);
  }
  return approved;
}

/** A maintenance-mode certificate that a machine's config may be sent to. */
export interface ApprovedCertificate {
  /** The approved install has completed, so a later install is expected to present another certificate. */
  readonly wasInstalled?: true;
  readonly fingerprint: string;
  /** `prompt` means that an operator reviewed the plan interactively. */
  readonly by: string;
}

/** The last approved certificate of each machine, across all runs. */
export function approvedCertificates(
  entries: readonly Pick<JournalEntry, 'record'>[],
): ReadonlyMap<string, ApprovedCertificate> {
  const approved = new Map<string, ApprovedCertificate>();
  for (const { record } of entries) {
    if (record.type === 'step.confirmed') {
      const name = record.step.slice(record.step.indexOf('/') + 1);
      const used = record.step === installStepId(name) ? approved.get(name) : undefined;
      if (used !== undefined) approved.set(name, { ...used, wasInstalled: true });
    }
    if (record.type !== 'plan.approved') continue;
    for (const [name, fingerprint] of Object.entries(record.certificates ?? {}))
      approved.set(name, { fingerprint, by: record.by });
  }
  return approved;
}
