import type { z } from 'zod';
import type { TalosImage } from '../../core/machines/machine.ts';
import type { resourceKinds } from '../client/resources/resource-kinds.ts';
import { isPresent, type TypedResource } from '../client/resources/typed-resources.ts';

type ExtensionStatus = TypedResource<z.output<typeof resourceKinds.extensionStatuses.spec>>;

/** Entries in the extension list that are imager metadata, not extensions. */
const pseudoExtensions: ReadonlySet<string> = new Set(['schematic', 'modules.dep']);

/**
 * Derives the running image from `ExtensionStatuses.runtime.talos.dev`. Image Factory images include a pseudo-extension
 * named `schematic`, whose version is the schematic ID.
 */
export function imageOf(statuses: readonly ExtensionStatus[]): TalosImage {
  const named = statuses
    .filter(isPresent)
    .flatMap(({ spec: { metadata } }) =>
      metadata.name === undefined ? [] : [{ name: metadata.name, version: metadata.version }],
    );
  const schematic = named.find(({ name }) => name === 'schematic')?.version;
  return {
    ...(schematic === undefined || schematic === '' ? {} : { schematic }),
    extensions: named.map(({ name }) => name).filter((name) => !pseudoExtensions.has(name)),
  };
}

/** `none` means that the machine runs a plain Talos image, which has no schematic. */
export type SchematicComparison =
  | { readonly kind: 'same' }
  | { readonly kind: 'other'; readonly running: string }
  | { readonly kind: 'none' };

/** Whether a machine runs this schematic. With a different one or a plain image, extensions are silently missing. */
export function compareSchematic({ schematic }: TalosImage, wanted: string): SchematicComparison {
  if (schematic === undefined) return { kind: 'none' };
  return schematic === wanted ? { kind: 'same' } : { kind: 'other', running: schematic };
}
