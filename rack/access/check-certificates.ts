import { Fault, type FaultView, viewOf } from '../../core/fault.ts';
import type { Clock, Files } from '../../core/ports.ts';
import {
  type CaCertificates,
  certificateUnreadable,
  checkTalosKeys,
  type ListedCertificate,
  listCertificates,
  parseKubeconfig,
  parseTalosconfig,
  type Talosconfig,
  unreadableCertificates,
} from '../../talos/index.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import type { AccessFiles } from './access-files.ts';

export interface CertificateFinding extends ListedCertificate {
  readonly verdict: 'good' | 'ends-soon' | 'expired';
}

export interface CertificateReport {
  /** Sorted by expiry, earliest first. */
  readonly certificates: readonly CertificateFinding[];
  /** Unreadable certificates, and anything other than expiry that would make the machines reject a client file. */
  readonly problems: readonly FaultView[];
}

/**
 * Lists the cluster's certificates with their remaining days: those in the encrypted secrets, and those in the
 * talosconfig and kubeconfig if present. It reads only files, so it works when no machine is reachable.
 */
export async function checkCertificates(
  {
    secrets,
    accessFiles,
    warnDays,
  }: { secrets: Pick<ClusterSecrets, 'certificates'>; accessFiles: AccessFiles; warnDays: number },
  { files, clock }: { files: Pick<Files, 'readText'>; clock: Clock },
): Promise<CertificateReport> {
  const [authorities, talosconfigText, kubeconfigText] = await Promise.all([
    secrets.certificates(),
    files.readText(accessFiles.talosconfig),
    files.readText(accessFiles.kubeconfig),
  ]);
  const talosconfig = talosconfigText === undefined ? undefined : parseTalosconfig(talosconfigText);
  const kubeconfig = kubeconfigText === undefined ? undefined : parseKubeconfig(kubeconfigText);
  const sources = {
    ...(authorities === undefined ? {} : { secrets: authorities }),
    ...(talosconfig === undefined ? {} : { talosconfig }),
    ...(kubeconfig === undefined ? {} : { kubeconfig }),
  };
  return {
    certificates: listCertificates(sources, clock).map((one) => ({
      ...one,
      verdict: expiryVerdict(one.daysLeft, warnDays),
    })),
    problems: [
      ...unreadableCertificates(sources).map((name) => viewOf(certificateUnreadable({ name }))),
      ...(talosconfig === undefined ? [] : problemsOf(talosconfig, authorities, clock)),
    ],
  };
}

const expiryVerdict = (daysLeft: number, warnDays: number): CertificateFinding['verdict'] => {
  if (daysLeft < 0) return 'expired';
  return daysLeft <= warnDays ? 'ends-soon' : 'good';
};

/** Checks the current context, which is the one that talosctl would use. */
function problemsOf(
  { context, contexts }: Talosconfig,
  authorities: CaCertificates | undefined,
  clock: Clock,
): FaultView[] {
  const keys = contexts.find(({ name }) => name === context)?.keys;
  if (keys === undefined) return [];
  try {
    checkTalosKeys(keys, clock, authorities);
    return [];
  } catch (thrown) {
    if (thrown instanceof Fault) return [viewOf(thrown)];
    throw thrown;
  }
}
