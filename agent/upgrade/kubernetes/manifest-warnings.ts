import type { ManifestState } from '../../status/drift/inspect-manifests.ts';

/** Describes the bootstrap objects that a sync does not bring in line, and what the operator can do about them. */
export function manifestWarnings(state: ManifestState | undefined): readonly string[] {
  const { left = [], rejected = [], dropped = [] } = state ?? {};
  const warnings: readonly (readonly [readonly string[], string])[] = [
    [left, 'Skipping objects that Talos no longer manages'],
    [rejected, 'Skipping objects that the API server rejects. If an immutable field changed, delete and recreate them'],
    [
      dropped,
      'These objects are no longer in the Talos bootstrap manifests. Delete them with kubectl if they are unused',
    ],
  ];
  return warnings.flatMap(([objects, text]) => (objects.length === 0 ? [] : [`${text}: ${objects.join(', ')}.`]));
}
