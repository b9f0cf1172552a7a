import { parse, stringify } from 'yaml';
import { z } from 'zod';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { digestOf } from '../../installer/plan-file/plan-file.ts';
import { planEdited, planUnreadable, planVersionUnknown } from '../../installer/plan-file/plan-file-faults.ts';
import { type RackFileReference, rackFileReference } from '../../installer/plan-file/rack-file-reference.ts';

const head = { apiVersion: 'rackwright.dev/v1alpha1', kind: 'UpgradePlan' } as const;

/** A saved upgrade plan. It contains no secrets. */
export interface UpgradePlanFile {
  readonly apiVersion: typeof head.apiVersion;
  readonly kind: typeof head.kind;
  /** Creation time, ISO 8601. */
  readonly made: string;
  readonly rackFile: RackFileReference;
  /** The flags of the command that was planned. */
  readonly flags: Readonly<Record<string, unknown>>;
  /** One plan per upgrade part, in order. */
  readonly plans: readonly PlanView[];
}

const content = z.strictObject({
  apiVersion: z.literal(head.apiVersion),
  kind: z.literal(head.kind),
  made: z.iso.datetime(),
  rackFile: rackFileReference,
  flags: z.record(z.string(), z.unknown()),
  plans: z.array(z.looseObject({ rack: z.string(), machines: z.array(z.looseObject({ name: z.string() })) })),
  digest: z.string(),
});

/** Renders the plan as YAML or JSON, with a digest over all other fields. */
export async function renderUpgradePlan(
  file: Omit<UpgradePlanFile, 'apiVersion' | 'kind'>,
  form: 'json' | 'yaml',
): Promise<string> {
  const content = { ...head, ...file };
  const withDigest = { ...content, digest: await digestOf(content) };
  return form === 'json' ? `${JSON.stringify(withDigest, undefined, 2)}\n` : stringify(withDigest);
}

/**
 * Parses a saved upgrade plan. Returns `undefined` if the text is not an UpgradePlan. Faults:
 * `installer/plan-unreadable`, `installer/plan-version-unknown`, `installer/plan-edited`.
 */
export async function parseUpgradePlan(path: string, text: string): Promise<UpgradePlanFile | undefined> {
  let read: unknown;
  try {
    read = parse(text);
  } catch {
    return undefined;
  }
  if ((read as { kind?: unknown } | null)?.kind !== head.kind) return undefined;
  const { apiVersion: version } = read as { apiVersion?: unknown };
  if (typeof version === 'string' && version !== head.apiVersion)
    throw planVersionUnknown({ path, version, known: head.apiVersion });
  const parsed = content.safeParse(read);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw planUnreadable({ path, why: `${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'not as expected'}` });
  }
  const { digest, ...file } = read as UpgradePlanFile & { digest: string };
  if ((await digestOf(file)) !== digest) throw planEdited({ path });
  return file;
}
