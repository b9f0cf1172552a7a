import type { Random } from '../../../core/ports.ts';

/** The system's cryptographic random generator. The `crypto` global loads nothing until first use. */
export const nodeRandom: Random = { bytes: (count) => crypto.getRandomValues(new Uint8Array(count)) };
