import { isMap, isSeq } from 'yaml';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseImageReference } from '../../core/values/image-reference.ts';
import { imagesOf } from '../change/component-images.ts';
import { textOf } from '../document/config-document.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { builtInComponentsOf } from './documents/built-in-components.ts';
import { kubernetesImages } from './documents/kubernetes-images.ts';
import { placeholderRequest } from './placeholder-request.ts';
import type { ReleaseImages } from './release-images.ts';
import { buildMachineConfig } from './render-machine-config.ts';

/**
 * Lists the images that a machine runs because of its config: those that it names, also in static pods and inline
 * manifests, and those of the release that it enables.
 */
export function imagesInConfig(spec: RackSpec, machine: MachineSpec, release: ReleaseImages): string[] {
  const documents = buildMachineConfig(placeholderRequest(spec, machine));
  const { hasPodNetwork, hasProxy } = builtInComponentsOf(documents, machine);
  const proxy = imagesOf(documents)['kube-proxy'] ?? kubernetesImages(spec.kubernetes.version).proxy;
  const hasPolicies = hasPodNetwork && /kubeNetworkPoliciesEnabled: true/.test(renderDocuments(documents));
  return [
    ...documents.flatMap(({ root }) => imagesUnder(root, '')).filter((image) => image !== proxy),
    hasProxy ? proxy : undefined,
    hasPodNetwork ? release['flannel'] : undefined,
    hasPolicies ? release['networkPolicies'] : undefined,
  ].filter((image): image is string => image !== undefined && parseImageReference(image) !== undefined);
}

function imagesUnder(node: unknown, key: string): string[] {
  if (isMap(node)) return node.items.flatMap((pair) => imagesUnder(pair.value, textOf(pair.key)));
  if (isSeq(node)) return node.items.flatMap((item) => imagesUnder(item, key));
  if (key === 'image') return [textOf(node)];
  if (key !== 'contents' && key !== 'manifest') return [];
  return [...textOf(node).matchAll(/^[ -]*image: *["']?([^\s"']+)/gm)].map(([, image = '']) => image);
}
