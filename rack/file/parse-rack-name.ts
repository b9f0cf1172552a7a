import { z } from 'zod';
import { dnsLabel } from '../../core/rack-spec/keys/scalars.ts';
import { readRackDocument } from './rack-document.ts';

const namedRack = z.object({ kind: z.literal('Rack'), name: dnsLabel });

/** Returns a rack file's name even if its other keys are invalid, or `undefined` if it has no valid name. */
export const parseRackName = (file: string, text: string): string | undefined =>
  namedRack.safeParse(readRackDocument(file, text).values).data?.name;
