import { done, type Step, todo } from '../../core/plan/step.ts';
import type { Files } from '../../core/ports.ts';
import { minutes } from '../../core/values/millis.ts';
import { foreignFile } from '../../rack/access/access-files.ts';

export interface WriteAccessFile {
  readonly what: 'kubeconfig' | 'talosconfig';
  readonly path: string;
  readonly after: readonly string[];
  readonly files: Pick<Files, 'readText' | 'mode' | 'writeAtomically'>;
  /** Whether the file is for this cluster, and not for an earlier cluster of the same name. */
  readonly isCurrent: (text: string) => Promise<boolean>;
  readonly make: (signal: AbortSignal) => Promise<string>;
  readonly onWritten: (path: string) => void;
}

/** Writes a talosconfig or kubeconfig atomically, with mode 0600. */
export function writeAccessFile({ what, path, after, files, isCurrent, make, onWritten }: WriteAccessFile): Step {
  return {
    id: what,
    title: `Write ${path}`,
    after,
    timeout: minutes(5),
    async check(past) {
      const text = await files.readText(path);
      if (text === undefined) return todo('does not exist');
      if (!(await isCurrent(text))) {
        if (!past.confirmed && !past.uncertain) throw foreignFile({ path });
        return todo('does not match this cluster');
      }
      return (await files.mode(path)) === 0o600 ? done : todo('readable by other users');
    },
    async apply(_found, signal) {
      await files.writeAtomically(path, await make(signal), 0o600);
      onWritten(path);
    },
  };
}
