import { Fault } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import { plural } from '../../../core/values/plural.ts';
import type { AccessFiles } from '../../../rack/access/access-files.ts';
import type { RackPorts } from '../../../rack/run/open-rack.ts';
import { type ListedCertificate, listCertificates, parseKubeconfig, parseTalosconfig } from '../../../talos/index.ts';

/** A kubeconfig or talosconfig next to the rack file that no longer gives access to the cluster. */
export interface BadAccess {
  readonly file: keyof AccessFiles;
  readonly why: string;
}

/**
 * Finds a missing kubeconfig and expired client certificates, by reading local files only. A missing talosconfig is
 * ignored because no command needs it. Unparsable files are ignored too.
 */
export async function inspectAccess({
  accessFiles,
  ports: { files, clock },
  needsKubeconfig = true,
}: {
  /** False if commands issue a temporary kubeconfig when the file is missing. */
  readonly needsKubeconfig?: boolean;
  readonly accessFiles: AccessFiles;
  readonly ports: Pick<RackPorts, 'files' | 'clock'>;
}): Promise<readonly BadAccess[]> {
  const bad: BadAccess[] = [];
  for (const file of ['kubeconfig', 'talosconfig'] as const) {
    const path = accessFiles[file];
    const text = await files.readText(path);
    if (text === undefined && file === 'kubeconfig' && needsKubeconfig)
      bad.push({ file, why: `${path} does not exist` });
    const expired =
      text === undefined ? undefined : certificatesIn(file, text, clock).find(({ daysLeft }) => daysLeft < 0);
    if (expired !== undefined)
      bad.push({ file, why: `${path} has a certificate that expired ${plural(-expired.daysLeft, 'day')} ago` });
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
