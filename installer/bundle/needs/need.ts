import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';

/** Where `bundle create` gets something. `reference` of the need names the place. */
export type Origin =
  /** An image or artifact in a registry. `packed` is the released digest of a chart's archive. */
  | { readonly type: 'registry'; readonly insecure?: boolean; readonly packed?: string | undefined }
  | { readonly type: 'url' | 'helm-repository' | 'kustomize' }
  | { readonly type: 'git-chart'; readonly folder: string; readonly commit: string | undefined }
  | { readonly type: 'provider'; readonly files: Readonly<Record<string, string>> }
  /** A pinned file of the Image Factory. */
  | { readonly type: 'factory'; readonly key: string }
  /** A file on this computer that the rack file names, or an iPXE binary. */
  | { readonly type: 'local'; readonly path: string }
  /** An image that comes with Rackwright. */
  | { readonly type: 'program' | 'node-agent' };

/** Something that a rack needs from outside. */
export interface Need {
  /** A `file` is used on the operator's computer; everything else is pulled by the cluster. */
  readonly kind: 'image' | 'chart' | 'manifest' | 'provider' | 'source' | 'file';
  /** The reference under which a bundle has it. It has a digest if the cluster pulls it by digest. */
  readonly name: string;
  /** Its upstream reference, URL or path, and the key of its pin in the lock file. */
  readonly reference: string;
  /** The digest that its pin or its upstream release gives. */
  readonly digest?: string | undefined;
  /** What needs it: `talos`, `kubernetes`, `rackwright`, `flux`, a platform component, and so on. */
  readonly component: string;
  readonly origin: Origin;
}

/** The CPU architectures of a rack's machines. */
export function architecturesOf({ boot, machines, classes = {} }: RackSpec): string[] {
  const all = [
    ...(boot.assets?.architectures ?? []),
    ...Object.keys(boot.uki),
    ...[...machines, ...Object.values(classes)].flatMap(({ architecture }) => architecture ?? []),
  ];
  return all.length === 0 ? ['amd64'] : [...new Set(all)].toSorted();
}

/** An image, which a bundle has under its own name. */
export function imageNeed(image: string, component: string, released?: string): Need {
  const [reference = image, digest = released] = image.split('@');
  return { kind: 'image', name: image, reference, digest, component, origin: { type: 'registry' } };
}
