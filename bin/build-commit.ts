/** Replaced by the bundler (packaging/bundle.ts). */
declare const RACKWRIGHT_COMMIT: string | undefined;

/** The git commit that this program was bundled from, with `-dirty` if it had uncommitted changes. */
export const buildCommit: string = typeof RACKWRIGHT_COMMIT === 'string' ? RACKWRIGHT_COMMIT : 'unknown';
