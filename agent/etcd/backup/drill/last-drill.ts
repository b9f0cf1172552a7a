import { z } from 'zod';
import type { Files } from '../../../../core/ports.ts';

const drillSchema = z.object({
  /** When the restore test ran, ISO 8601. */
  at: z.string(),
  backup: z.string(),
  /** When the backup was taken, ISO 8601. */
  takenAt: z.string(),
  revision: z.number(),
  /** The etcd version that restored the backup, and its key count. Absent if the file was only verified. */
  by: z.string().optional(),
  keys: z.number().optional(),
  /** Why the file was only verified and not restored with etcd. */
  onlyRead: z.string().optional(),
});

/** The last successful restore test. */
export type LastDrill = z.output<typeof drillSchema>;

// Stored outside the journal, which has a single writer: a restore test must not wait for that lock.
const pathIn = (stateDirectory: string) => `${stateDirectory}/drill.json`;

export const saveLastDrill = (stateDirectory: string, drill: LastDrill, files: Pick<Files, 'writeAtomically'>) =>
  files.writeAtomically(pathIn(stateDirectory), `${JSON.stringify(drill)}\n`, 0o600);

/** Returns `undefined` if no restore test has succeeded yet or its record is unreadable. */
export async function readLastDrill(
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
