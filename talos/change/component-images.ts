import { isMap, type Node, Pair, type YAMLMap } from 'yaml';
import { type ConfigDocument, nodeAt, pairOf, textOf } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { renderDocuments } from '../patch/patch-documents.ts';
import { createScalar } from '../patch/put-value.ts';

/** Images of Kubernetes components, keyed by component name, such as `kubelet`. */
export type ComponentImages = Readonly<Record<string, string>>;

/** Where each component's image is configured: in the main document or, since Talos 1.14, in its own document. */
export const componentImagePaths: readonly {
  /** Document kind; empty for the main document. */
  readonly kind: string;
  readonly path: readonly string[];
  readonly part: string;
}[] = [
  { kind: '', path: ['machine', 'kubelet', 'image'], part: 'kubelet' },
  { kind: '', path: ['cluster', 'apiServer', 'image'], part: 'kube-apiserver' },
  { kind: '', path: ['cluster', 'controllerManager', 'image'], part: 'kube-controller-manager' },
  { kind: '', path: ['cluster', 'scheduler', 'image'], part: 'kube-scheduler' },
  { kind: '', path: ['cluster', 'proxy', 'image'], part: 'kube-proxy' },
  { kind: 'KubeletConfig', path: ['image'], part: 'kubelet' },
  { kind: 'KubeAPIServerConfig', path: ['image'], part: 'kube-apiserver' },
  { kind: 'KubeControllerManagerConfig', path: ['image'], part: 'kube-controller-manager' },
  { kind: 'KubeSchedulerConfig', path: ['image'], part: 'kube-scheduler' },
  { kind: 'KubeProxyConfig', path: ['image'], part: 'kube-proxy' },
];

/** Returns the images that a config sets explicitly. Components left to the Talos default are omitted. */
export const componentImagesIn = (config: string): ComponentImages => imagesOf(parseDocuments(config).documents);

export function imagesOf(documents: readonly ConfigDocument[]): ComponentImages {
  const found = componentImagePaths.map(({ kind, path, part }) => {
    const document = documents.find((one) => one.kind === kind);
    return [part, document === undefined ? '' : textOf(nodeAt(document.root, ...path))] as const;
  });
  return Object.fromEntries(found.filter(([, image]) => image !== ''));
}

/** Sets these images, and preserves the rest of the config. */
export function withComponentImages(config: string, images: ComponentImages): string {
  const { documents } = parseDocuments(config);
  for (const { kind, path, part } of componentImagePaths) {
    const [document, image] = [documents.find((one) => one.kind === kind), images[part]];
    if (document !== undefined && image !== undefined) setAt(document.root, path, createScalar(image));
  }
  return renderDocuments(documents);
}

/** Extracts `v1.34.1` from `ghcr.io/siderolabs/kubelet:v1.34.1`, with or without a digest. */
export const versionOfImage = (image: string): string | undefined => /:(v\d[^@/]*)(@|$)/.exec(image)?.[1];

/** Sets the value at a path, or deletes it if `undefined`. Does nothing if the parent mapping is missing. */
export function setAt(root: YAMLMap, path: readonly string[], value: Node | undefined): void {
  const [key = '', above] = [path.at(-1), path.length === 1 ? root : nodeAt(root, ...path.slice(0, -1))];
  if (!isMap(above)) return;
  const pair = pairOf(above, key);
  if (value === undefined) above.items = above.items.filter((one) => one !== pair);
  else if (pair === undefined) above.items.push(new Pair(createScalar(key), value));
  else pair.value = value;
}
