import { z } from 'zod';
import { parseYamlStrings } from '../../document/parse-yaml-strings.ts';
import { decodePem } from '../certificates/pem-base64.ts';
import { talosconfigInvalid } from '../certificates/pki-faults.ts';
import type { TalosKeys } from '../talos-keys.ts';

export interface TalosconfigContext {
  readonly name: string;
  /** Control planes through which machines are reached. */
  readonly endpoints: readonly string[];
  /** Default target nodes. */
  readonly nodes: readonly string[];
  /** Absent if an external service such as Omni handles authentication. */
  readonly keys?: TalosKeys;
}

export interface Talosconfig {
  /** Name of the current context. Absent if no context has that name. */
  readonly context?: string;
  readonly contexts: readonly TalosconfigContext[];
}

const texts = z.preprocess((value) => (value === 'null' || value === '' ? [] : value), z.array(z.string())).default([]);
const pem = z
  .string()
  .transform((encoded) => decodePem(encoded.replaceAll(/[\r\n]/g, '')))
  .refine((decoded) => decoded.startsWith('-----BEGIN '), { error: 'must be base64-encoded PEM' });

const context = z.object({
  /** The name of `endpoints` before Talos 0.4, which talosctl still reads. */
  target: z.string().optional(),
  endpoints: texts,
  nodes: texts,
  ca: pem.optional(),
  crt: pem.optional(),
  key: pem.optional(),
});
const empty = z.literal(['', 'null', '~']).transform(() => ({}));
const file = z.object({
  context: z.string().default(''),
  contexts: z.union([z.record(z.string(), context), empty]).default({}),
});

/** Parses a talosconfig. Throws `talos/talosconfig-invalid`, which never quotes a value. */
export function parseTalosconfig(yaml: string): Talosconfig {
  const parsed = file.safeParse(parseYamlStrings(yaml));
  if (!parsed.success) {
    const reasons = parsed.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
    throw talosconfigInvalid({ reasons });
  }
  const contexts = Object.entries(parsed.data.contexts).map(([name, read]): TalosconfigContext => {
    const { target, endpoints, nodes, ca, crt, key } = read;
    const hasKeys = ca !== undefined && crt !== undefined && key !== undefined;
    return {
      name,
      endpoints: target ? [...endpoints, target] : endpoints,
      nodes,
      ...(hasKeys ? { keys: { ca, cert: crt, key } } : {}),
    };
  });
  const used = contexts.find(({ name }) => name === parsed.data.context);
  return { contexts, ...(used === undefined ? {} : { context: used.name }) };
}
