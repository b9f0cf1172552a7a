import { isMap } from 'yaml';
import { z } from 'zod';
import { dnsLabel } from '../../core/rack-spec/keys/scalars.ts';
import { readYaml } from '../../talos/index.ts';

const namedRack = z.object({ kind: z.literal('Rack'), name: dnsLabel });

/**
 * Returns a rack file's name even if its other keys are invalid or half edited, or `undefined` if it has no valid name.
 */
export function parseRackName(text: string): string | undefined {
  const { documents, recovered } = readYaml(text, 'core');
  const document = documents.find(({ contents }) => isMap(contents)) ?? recovered;
  return namedRack.safeParse({ kind: document?.get('kind'), name: document?.get('name') }).data?.name;
}
