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
    `${name} runs Talos ${talos}, which takes Kubernetes ${allowed}, and not ${to}`,
  state: () => 'Nothing was changed on any machine.',
  remedy: ({ allowed }) =>
    `Bring the Talos of the rack file first (rackwright upgrade --only os), or set kubernetes.version to one of ${allowed}.`,
});

/** Whether a Talos takes a Kubernetes; it refuses the config of any other, and does not start with it after a boot. */
function takesKubernetes(talos: string, kubernetes: string): boolean {
  const [oldest, newest] = rangeOf(talos);
  const minor = minorNumber(kubernetes);
  return minor >= oldest && minor <= newest;
}

/** Fault `agent/kubernetes-and-talos`. */
export function ensureSupported(name: string, talos: string, to: string): void {
  if (!takesKubernetes(talos, to)) throw notYet({ name, talos, to, allowed: namesOf(rangeOf(talos)) });
}

/** The nodes whose Kubernetes this Talos would not start with. */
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
