import { z } from 'zod';
import { rackShape } from '../../core/rack-spec/rack-spec.ts';

/**
 * Returns the rack file schema as JSON Schema (draft 2020-12), for editors: keys, types and descriptions. Rules that
 * span several keys are not included; they are checked when the file is loaded.
 */
export const rackJsonSchema = (): Readonly<Record<string, unknown>> => ({
  $id: 'https://rackwright.dev/schema/v1alpha1/rack.json',
  title: 'Rackwright rack file',
  ...z.toJSONSchema(rackShape, { io: 'input', unrepresentable: 'any', target: 'draft-2020-12' }),
});
