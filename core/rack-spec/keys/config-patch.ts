import { z } from 'zod';
import { type SecretText } from '../../values/secret-text.ts';

/**
 * A machine config patch. In the rack file it has either key. Once loaded, `inline` is its text and `file` is its
 * source file, if any.
 */
const configPatch = z
  .strictObject({
    file: z.string().min(1).optional().describe('Patch file, relative to the rack file.'),
    inline: z
      .union([z.string().min(1), z.record(z.string(), z.unknown()), z.array(z.unknown()).min(1)])
      .optional()
      .describe('Inline patch: a partial machine config, or a list of JSON patch operations (one document only).'),
  })
  .refine(({ file, inline }) => (file === undefined) !== (inline === undefined), {
    error: 'must have either file or inline',
  });

export const configPatches = z.array(configPatch);

/** Patches by scope. They are applied in this order: all, role, class, machine. */
export const layeredPatches = z.strictObject({
  all: configPatches.optional().describe('Patches for all machines.'),
  controlplane: configPatches.optional().describe('Patches for control planes.'),
  worker: configPatches.optional().describe('Patches for workers.'),
});

/** `filled` is the text that is applied, if `inline` is encrypted or has variables. */
export type ConfigPatchSpec = z.output<typeof configPatch> & { readonly filled?: SecretText };
