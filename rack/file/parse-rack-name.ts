import { z } from 'zod';
import { dnsLabel } from '../../core/rack-spec/keys/scalars.ts';
import { readRackDocument } from './rack-document.ts';

const namedRack = z.object({ kind: z.literal('Rack'), name: dnsLabel });

/** Returns a rack file's name even if its other keys are invalid, or `undefined` if it has no valid name. */
export function parseRackName(file: string, text: string): string | undefined {
  try {
    const document = readRackDocument(file, text);
    const name = namedRack.safeParse(document.values).data?.name;
    // If the key is repeated, the value is the last one and the source the first.
    return document.source(['name'])?.text === name ? name : undefined;
  } catch {
    // An alias cannot be resolved. The full parse reports it.
    return undefined;
  }
}
