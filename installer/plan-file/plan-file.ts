import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { sha256Hex } from '../../core/journal/journal.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { Override } from '../preflight/override.ts';
import type { PlanFacts } from './plan-facts.ts';
import { planEdited, planUnreadable, planVersionUnknown } from './plan-file-faults.ts';
import { type RackFileReference, rackFileReference } from './rack-file-reference.ts';

const apiVersion = 'rackwright.dev/v1alpha1';
const kind = 'InstallPlan';

/** A saved install plan: the steps and every fact that they depend on. It contains no secrets. */
export interface PlanFile {
  readonly apiVersion: typeof apiVersion;
  readonly kind: typeof kind;
  /** Creation time, ISO 8601. */
  readonly made: string;
  readonly rackFile: RackFileReference;
  readonly overrides: readonly Override[];
  readonly facts: PlanFacts;
  readonly plan: PlanView;
}

/** The age at which a plan causes a warning. It stays valid as long as no fact has changed. */
export const stalePlanAge: Millis = minutes(8 * 60);

const envelope = z.looseObject({ apiVersion: z.string(), kind: z.string() });
const content = z.strictObject({
  apiVersion: z.literal(apiVersion),
  kind: z.literal(kind),
  made: z.iso.datetime(),
  rackFile: rackFileReference,
  overrides: z.array(z.strictObject({ check: z.string(), machine: z.string().optional(), reason: z.string() })),
  facts: z.record(z.string(), z.record(z.string(), z.string())),
  plan: z.looseObject({
    rack: z.string(),
    digest: z.string(),
    machines: z.array(z.looseObject({ name: z.string() })),
    steps: z.array(z.unknown()),
  }),
  digest: z.string(),
});

/** Renders a plan file as YAML or JSON, with a digest over all other fields. */
export async function renderPlanFile(file: PlanFile, form: 'json' | 'yaml'): Promise<string> {
  const withDigest = { ...file, digest: await digestOf(file) };
  return form === 'json' ? `${JSON.stringify(withDigest, undefined, 2)}\n` : stringify(withDigest);
}

/**
 * Parses a YAML or JSON plan file. Faults: `installer/plan-unreadable`, `installer/plan-version-unknown`,
 * `installer/plan-edited`.
 */
export async function parsePlanFile(path: string, text: string): Promise<PlanFile> {
  let read: unknown;
  try {
    read = parse(text);
  } catch {
    throw planUnreadable({ path, why: 'it is neither JSON nor YAML' });
  }
  const head = envelope.safeParse(read);
  if (!head.success) throw planUnreadable({ path, why: 'it has no apiVersion and kind' });
  if (head.data.kind !== kind) throw planUnreadable({ path, why: `its kind is ${head.data.kind}, not ${kind}` });
  if (head.data.apiVersion !== apiVersion)
    throw planVersionUnknown({ path, version: head.data.apiVersion, known: apiVersion });
  const parsed = content.safeParse(read);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw planUnreadable({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'not as expected'}` });
  }
  const { digest, ...file } = read as PlanFile & { digest: string };
  if ((await digestOf(file)) !== digest) throw planEdited({ path });
  return file;
}

/**
 * Digest of the content, independent of key order and file format. It leaves out the rack file's absolute path, except in
 * plans of 0.1.0 and earlier, which have no relative one.
 */
export function digestOf(file: { readonly rackFile: RackFileReference }): Promise<string> {
  const { rackFile } = file;
  const covered = rackFile.relativePath === undefined ? file : { ...file, rackFile: { sha256: rackFile.sha256 } };
  return sha256Hex(JSON.stringify(sorted(covered)));
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, one]) => one !== undefined);
  return Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, one]) => [key, sorted(one)]));
}
