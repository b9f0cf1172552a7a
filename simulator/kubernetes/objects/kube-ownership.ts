import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../../cluster/kube/kube-object.ts';
import { fieldsV1, type Leaves, leavesOf, removeLeaves, writeLeaf } from './kube-fields.ts';
import { KubeError } from './kube-status.ts';

/** One managedFields entry: the fields that a manager owns through Apply or Update, on the object or its status. */
export interface Owner {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly subresource: '' | 'status';
  readonly apiVersion: string;
  readonly time: string;
  /** By path key. */
  readonly fields: ReadonlyMap<string, readonly string[]>;
}
export type Owners = readonly Owner[];
export type Writer = Pick<Owner, 'manager' | 'operation' | 'subresource'>;

const isSame = (a: Writer, b: Writer) =>
  a.manager === b.manager && a.operation === b.operation && a.subresource === b.subresource;

/**
 * Server-side apply as Kubernetes documents it. Changing a field that another manager owns is a conflict unless forced.
 * A field that this manager no longer applies is removed unless another manager owns it.
 */
export function applyFields(
  live: KubeObject,
  applied: KubeObject,
  owners: Owners,
  by: Writer & { force: boolean; time: string },
): { object: KubeObject; owners: Owners } {
  const leaves = leavesOf(applied);
  const current = leavesOf(live);
  const others = owners.filter((owner) => !isSame(owner, by));
  const conflicts = others.flatMap((owner) =>
    [...owner.fields]
      .filter(([key, path]) => {
        const rival = overlappingLeaf(leaves, key, path);
        return rival !== undefined && !isDeepStrictEqual(rival.value, current.get(key)?.value);
      })
      .map(([key, path]) => ({ owner, key, path })),
  );
  if (conflicts.length > 0 && !by.force) throw conflictOf(conflicts);

  const next = structuredClone(live) as Record<string, unknown>;
  const lost = new Set(conflicts.map(({ key }) => key));
  const keep = others.map((owner) => ({
    ...owner,
    fields: new Map([...owner.fields].filter(([key]) => !lost.has(key))),
  }));
  const before = owners.find((owner) => isSame(owner, by));
  const isDropped = (key: string) => !leaves.has(key) && !keep.some((owner) => owner.fields.has(key));
  removeLeaves(
    next,
    [...(before?.fields ?? [])].filter(([key]) => isDropped(key)).map(([, path]) => path),
  );
  for (const leaf of leaves.values()) writeLeaf(next, structuredClone(leaf));
  return { object: next as KubeObject, owners: withOwner(keep, applied.apiVersion, by, pathsOf(leaves)) };
}

/** An Update operation: the writer takes ownership of every field that it changes, without conflicts. */
export function updateFields(
  live: KubeObject | undefined,
  next: KubeObject,
  owners: Owners,
  by: Writer & { time: string },
): Owners {
  const before: Leaves = live === undefined ? new Map() : leavesOf(live);
  const after = leavesOf(next);
  const changed = new Map(
    [...pathsOf(after)].filter(([key]) => !isDeepStrictEqual(before.get(key)?.value, after.get(key)?.value)),
  );
  const keep = owners.map((owner) => ({
    ...owner,
    fields: new Map([...owner.fields].filter(([key]) => after.has(key) && (!changed.has(key) || isSame(owner, by)))),
  }));
  const mine = keep.find((owner) => isSame(owner, by));
  if (changed.size === 0) return keep.filter(({ fields }) => fields.size > 0);
  const rest = keep.filter((owner) => owner !== mine);
  return withOwner(rest, next.apiVersion, by, new Map([...(mine?.fields ?? []), ...changed]));
}

/** `metadata.managedFields` as the API shows it. */
export const managedFieldsOf = (owners: Owners) =>
  owners.map(({ manager, operation, subresource, apiVersion, time, fields }) => ({
    manager,
    operation,
    apiVersion,
    time,
    fieldsType: 'FieldsV1',
    fieldsV1: fieldsV1(fields.values()),
    ...(subresource === '' ? {} : { subresource }),
  }));

function withOwner(
  others: Owners,
  apiVersion: string,
  { manager, operation, subresource, time }: Writer & { time: string },
  fields: Owner['fields'],
): Owners {
  const remaining = others.filter((owner) => owner.fields.size > 0);
  return fields.size === 0 ? remaining : [...remaining, { manager, operation, subresource, apiVersion, time, fields }];
}

const pathsOf = (leaves: Leaves) => new Map([...leaves].map(([key, { path }]) => [key, path]));

/** The applied leaf that would overwrite an owned field: the same path or an ancestor. */
function overlappingLeaf(leaves: Leaves, key: string, path: readonly string[]) {
  const same = leaves.get(key);
  if (same !== undefined) return same;
  const isAbove = (above: readonly string[]) =>
    above.length < path.length && above.every((step, at) => step === path[at]);
  return leaves.values().find((leaf) => isAbove(leaf.path) && !isDeepStrictEqual(leaf.value, {}));
}

function conflictOf(conflicts: readonly { owner: Owner; path: readonly string[] }[]): KubeError {
  const causes = conflicts.map(({ owner, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with "${owner.manager}"${owner.operation === 'Update' ? ` using ${owner.apiVersion}` : ''}`,
    field: readable(path),
  }));
  const [first] = causes;
  const message =
    causes.length === 1 && first !== undefined
      ? `Apply failed with 1 conflict: ${first.message}: ${first.field}`
      : `Apply failed with ${causes.length} conflicts: ${causes.map((one) => `${one.message}: ${one.field}`).join('; ')}`;
  return new KubeError(409, 'Conflict', message, { causes });
}

/** Formats a path as the API does: `.spec.containers[name="a"].image`. */
function readable(path: readonly string[]): string {
  return path
    .map((step) => {
      if (step.startsWith('f:')) return `.${step.slice(2)}`;
      if (step.startsWith('v:')) return `[=${step.slice(2)}]`;
      const key = Object.entries(JSON.parse(step.slice(2)) as Record<string, unknown>);
      return `[${key.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(',')}]`;
    })
    .join('');
}
