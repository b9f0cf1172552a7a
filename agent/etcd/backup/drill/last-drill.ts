import { z } from 'zod';
import type { Files } from '../../../../core/ports.ts';

const drillSchema = z.object({
  /** When it was tried, ISO 8601. */
  at: z.string(),
  backup: z.string(),
  /** When the backup was taken, ISO 8601. */
  takenAt: z.string(),
  revision: z.number(),
  /** The etcd that began with it, and how many keys it had; absent when it was only read. */
  by: z.string().optional(),
  keys: z.number().optional(),
  /** Why no etcd tried. */
  onlyRead: z.string().optional(),
});

/** The last backup that was proven to restore. */
export type LastDrill = z.output<typeof drillSchema>;

// Not in the journal: that has one writer, and a drill waits for nobody.
const pathIn = (stateDirectory: string) => `${stateDirectory}/drill.json`;

export const noteDrill = (stateDirectory: string, drill: LastDrill, files: Pick<Files, 'writeAtomically'>) =>
  files.writeAtomically(pathIn(stateDirectory), `${JSON.stringify(drill)}\n`, 0o600);

/** `undefined` when none has succeeded yet, or nobody can read what was kept of it. */
export async function recallDrill(
  stateDirectory: string,
  files: Pick<Files, 'readText'>,
): Promise<LastDrill | undefined> {
  const text = await files.readText(pathIn(stateDirectory));
  try {
    return drillSchema.parse(JSON.parse(text ?? ''));
  } catch {
    return undefined;
  }
}
