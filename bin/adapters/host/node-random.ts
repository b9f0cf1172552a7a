import type { Random } from '../../../core/ports.ts';

/** The system's generator, fit for keys: by the global, which loads nothing before it is asked. */
export const nodeRandom: Random = { bytes: (count) => crypto.getRandomValues(new Uint8Array(count)) };
