import { Fault } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import type { AccessFiles } from '../../../rack/access/access-files.ts';
import type { RackPorts } from '../../../rack/run/open-rack.ts';
import { type ListedCertificate, listCertificates, parseKubeconfig, parseTalosconfig } from '../../../talos/index.ts';

/** A file beside the rack file that opens the cluster no more. */
export interface BadAccess {
  readonly file: keyof AccessFiles;
  readonly why: string;
}

/** Reads files only. A talosconfig that is gone is missed by no command, and neither is a file that nobody can read judged here. */
export async function lookAtAccess({
  accessFiles,
  ports: { files, clock },
}: {
  readonly accessFiles: AccessFiles;
  readonly ports: Pick<RackPorts, 'files' | 'clock'>;
}): Promise<readonly BadAccess[]> {
  const bad: BadAccess[] = [];
  for (const file of ['kubeconfig', 'talosconfig'] as const) {
    const path = accessFiles[file];
    const text = await files.readText(path);
    if (text === undefined && file === 'kubeconfig') bad.push({ file, why: `${path} is not there` });
    const ended =
      text === undefined ? undefined : certificatesIn(file, text, clock).find(({ daysLeft }) => daysLeft < 0);
    if (ended !== undefined)
      bad.push({ file, why: `${path} has a certificate that ended ${-ended.daysLeft} days ago` });
  }
  return bad;
}

function certificatesIn(file: keyof AccessFiles, text: string, clock: Clock): readonly ListedCertificate[] {
  try {
    if (file === 'kubeconfig') return listCertificates({ kubeconfig: parseKubeconfig(text) }, clock);
    const { context, contexts } = parseTalosconfig(text);
    return listCertificates({ talosconfig: { contexts: contexts.filter(({ name }) => name === context) } }, clock);
  } catch (thrown) {
    if (thrown instanceof Fault) return [];
    throw thrown;
  }
}
