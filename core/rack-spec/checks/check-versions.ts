import { isPlainInstallerPublished, plainInstaller } from '../keys/installer-source.ts';
import type { RackFileSpec } from '../rack-spec.ts';
import { minorOf, supportedKubernetesMinors, supportedTalosMinors } from '../supported-versions.ts';
import type { ReportIssue } from './report-issue.ts';

/**
 * Rejects an unsupported Talos version, an installer image that it does not have, and an incompatible Kubernetes
 * version.
 */
export function checkVersions({ talos, kubernetes }: RackFileSpec, refuse: ReportIssue): void {
  const talosMinor = supportedTalosMinors.find((minor) => minor === minorOf(talos.version));
  if (talosMinor === undefined) {
    const allowed = supportedTalosMinors.map((minor) => `${minor}.x`).join(', ');
    refuse(['talos', 'version'], `${talos.version} is not supported; allowed: ${allowed}`);
    return;
  }
  if (talos.installer === plainInstaller && !isPlainInstallerPublished(talos.version)) {
    const allowed = 'omit installer, or set schematic instead';
    refuse(['talos', 'installer'], `${plainInstaller} does not exist for Talos ${talos.version}; allowed: ${allowed}`);
  }
  const [oldest, newest] = supportedKubernetesMinors[talosMinor];
  const [major, minor] = kubernetes.version.slice(1).split('.').map(Number);
  if (major !== 1 || minor === undefined || minor < oldest || minor > newest) {
    const allowed = `v1.${oldest}.x to v1.${newest}.x`;
    refuse(
      ['kubernetes', 'version'],
      `${kubernetes.version} is not supported by Talos ${talos.version}; allowed: ${allowed}`,
    );
  }
}
