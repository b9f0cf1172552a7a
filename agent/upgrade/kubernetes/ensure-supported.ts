import { kubeletVersion } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import {
  minorOf,
  supportedKubernetesMinors,
  supportedTalosMinors,
} from '../../../core/rack-spec/supported-versions.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { minorNumber } from '../talos/release/talos-age.ts';
import type { RunningPart } from './version-skew.ts';

const notYet = defineFault<{ name: string; talos: string; to: string; allowed: string }>('agent/kubernetes-and-talos', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, talos, to, allowed }) =>
    `${name} runs Talos ${talos}, which supports Kubernetes ${allowed}, not ${to}`,
  state: () => 'No machine was changed.',
  remedy: ({ allowed }) =>
    `Upgrade Talos first (rackwright upgrade --only os), or set kubernetes.version to a version from ${allowed}.`,
});

/**
 * Whether this Talos version supports this Kubernetes version. Talos rejects a config with any other version, and does
 * not start with one after a reboot.
 */
function takesKubernetes(talos: string, kubernetes: string): boolean {
  const [oldest, newest] = rangeOf(talos);
  const minor = minorNumber(kubernetes);
  return minor >= oldest && minor <= newest;
}

/** Fault `agent/kubernetes-and-talos`. */
export function ensureSupported(name: string, talos: string, to: string): void {
  if (!takesKubernetes(talos, to)) throw notYet({ name, talos, to, allowed: namesOf(rangeOf(talos)) });
}

/** Lists the kubelets whose version this Talos version does not support. */
export async function kubeletsOutside(
  talos: string,
  { cluster, options }: Pick<OpenRack, 'cluster' | 'options'>,
): Promise<readonly RunningPart[]> {
  const nodes = await cluster.kube((client) => client.list('v1', 'Node', undefined, options.stop));
  return nodes
    .map((node) => ({ name: node.metadata.name, version: kubeletVersion(node) }))
    .filter(({ version }) => !takesKubernetes(talos, version));
}

const namesOf = ([oldest, newest]: readonly [number, number]) => `v1.${oldest}.x to v1.${newest}.x`;

function rangeOf(talos: string): readonly [number, number] {
  const minor = supportedTalosMinors.find((known) => known === minorOf(talos));
  return minor === undefined ? [0, Number.POSITIVE_INFINITY] : supportedKubernetesMinors[minor];
}
