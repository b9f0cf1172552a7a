import { kubeletVersion } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import {
  minorOf,
  supportedKubernetesMinors,
  supportedTalosMinors,
} from '../../../core/rack-spec/supported-versions.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { minorNumber } from '../talos/release/talos-version.ts';
import type { RunningComponent } from './version-skew.ts';

const unsupportedKubernetes = defineFault<{ name: string; talos: string; to: string; allowed: string }>(
  'agent/kubernetes-and-talos',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, talos, to, allowed }) =>
      `${name} runs Talos ${talos}, which supports Kubernetes ${allowed}, not ${to}`,
    state: () => 'No machine was changed.',
    remedy: ({ allowed }) =>
      `Upgrade Talos first (rackwright upgrade --only os), or set kubernetes.version to a version from ${allowed}.`,
  },
);

/**
 * Whether this Talos version supports this Kubernetes version. Talos rejects a config with any other version, and does
 * not start with one after a reboot.
 */
function supportsKubernetes(talos: string, kubernetes: string): boolean {
  const [oldest, newest] = rangeOf(talos);
  const minor = minorNumber(kubernetes);
  return minor >= oldest && minor <= newest;
}

/** Fault `agent/kubernetes-and-talos`. */
export function ensureSupported(name: string, talos: string, to: string): void {
  if (!supportsKubernetes(talos, to))
    throw unsupportedKubernetes({ name, talos, to, allowed: renderRange(rangeOf(talos)) });
}

/** Lists the kubelets whose version this Talos version does not support. */
export async function unsupportedKubelets(
  talos: string,
  { cluster, options }: Pick<OpenRack, 'cluster' | 'options'>,
): Promise<readonly RunningComponent[]> {
  const nodes = await cluster.kube((client) => client.list('v1', 'Node', undefined, options.stop));
  return nodes
    .map((node) => ({ name: node.metadata.name, version: kubeletVersion(node) }))
    .filter(({ version }) => !supportsKubernetes(talos, version));
}

const renderRange = ([oldest, newest]: readonly [number, number]) => `v1.${oldest}.x to v1.${newest}.x`;

function rangeOf(talos: string): readonly [number, number] {
  const minor = supportedTalosMinors.find((known) => known === minorOf(talos));
  return minor === undefined ? [0, Number.POSITIVE_INFINITY] : supportedKubernetesMinors[minor];
}
