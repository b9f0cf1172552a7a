import { dig, digList, digText, type KubeObject } from '../../cluster/kube/kube-object.ts';
import type { NodeConfig } from '../config/node-config.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { isInRack, pullFrom } from './pull-from.ts';
import { documentsOf, kubeletImage, pullImage, pullImages, releaseImage } from './pull-image.ts';
import type { PullScenario } from './pull-scenario.ts';

/** The running nodes of each rack, among which one holds the VIP. */
const running = new WeakMap<PullScenario, Set<TalosNode>>();

/**
 * Runs the static pods of a node's config, which need only the kubelet and the sandbox image. Since any pod may move to
 * it, the node also pulls the image of every workload, and fetches every OCI source as a restarted Flux would.
 */
export async function runContainers(node: TalosNode, config: NodeConfig, signal: AbortSignal): Promise<void> {
  const { pulls, clock } = node.host;
  if (pulls === undefined || !(await pullImages(node, [kubeletImage(config), releaseImage(node, 'pause')], signal)))
    return;
  const nodes = running.get(pulls) ?? new Set();
  running.set(pulls, nodes.add(node));
  const documents = documentsOf(config);
  const pods = [...digList(documents[0], 'machine', 'pods'), ...documents.flatMap((one) => dig(one, 'pod') ?? [])];
  const containers = pods
    .flatMap((pod) => digList(pod, 'spec', 'containers'))
    .map(async (container) => {
      if (!(await pullImages(node, [digText(container, 'image')], signal))) return;
      const place = { address: node.address, disk: node.systemDisk?.install?.pulled ?? {} };
      await pulls.runStaticPod(digList(container, 'args').map(String), place, signal);
    });
  const fetched = new Set<string>();
  do {
    const all = (apiVersion: string, kind: string) =>
      node.host.fabric.planeFor(node.config ?? config)?.store.all(apiVersion, kind) ?? [];
    const images = [
      kubeletImage(node.config ?? config),
      config.cluster.cni === 'flannel' ? releaseImage(node, 'flannel') : undefined,
      config.coreDnsImage ?? releaseImage(node, 'coreDns'),
      ...[...all('apps/v1', 'Deployment'), ...all('apps/v1', 'DaemonSet')].flatMap(imagesOf),
      ...all('helm.toolkit.fluxcd.io/v2', 'HelmRelease').flatMap(({ metadata }) =>
        pulls.imagesOfRelease(metadata.name),
      ),
    ];
    for (const image of images) if (image !== undefined) await pullImage(node, image);
    for (const source of all('source.toolkit.fluxcd.io/v1', 'OCIRepository')) {
      const [url = '', version = ''] = [
        digText(source, 'spec', 'url'),
        digText(source, 'spec', 'ref', 'digest') ?? digText(source, 'spec', 'ref', 'tag'),
      ];
      const reference = `${url}:${version}`;
      if (fetched.has(reference)) continue;
      // Flux ignores the node's mirrors.
      const [, host = '', port = '', repository = ''] = /^oci:\/\/([^/:]+)(:\d+)?\/(.*)$/.exec(url) ?? [];
      const address = [...nodes].find(({ heldVip }) => heldVip === host)?.address ?? host;
      const root = `${dig(source, 'spec', 'insecure') === true ? 'http' : 'https'}://${address}${port}/v2`;
      const from = await pullFrom([root], repository, version, '');
      pulls.record({ machine: node.host.machine.name, reference, from, leftRack: !isInRack(root) });
      if (from !== undefined) fetched.add(reference);
    }
  } while (await sleepUnlessAborted(pace.pullInstaller, clock, signal));
  nodes.delete(node);
  await Promise.all(containers);
}

/** The simulated CoreDNS Deployment has one image for every release, so the release's own is pulled instead. */
const imagesOf = (workload: KubeObject): string[] =>
  workload.metadata.name === 'coredns'
    ? []
    : digList(workload, 'spec', 'template', 'spec', 'containers').flatMap((one) => digText(one, 'image') ?? []);
