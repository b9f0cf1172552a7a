import type { Listener } from './ports.ts';

/** An OCI descriptor of a manifest, an index or a blob. */
export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

/** An image, chart or file in a bundle or in a rack's registry. */
export interface Entry {
  /** `HOST/REPOSITORY:TAG`, or `HOST/REPOSITORY@DIGEST` if it has no tag. */
  readonly name: string;
  readonly root: Descriptor;
  /** The root and everything under it that is kept. */
  readonly blobs: readonly Descriptor[];
  /** The architectures that its index lists and that were left out. */
  readonly lacks: readonly string[];
}

/** Entries, and those of their blobs that are at hand. */
export interface Content {
  readonly entries: readonly Entry[];
  has(digest: string): boolean;
  /** As `ReadableFile.stream`. */
  stream(digest: string, startBytes: number, endBytes: number, reused?: Uint8Array): AsyncIterable<Uint8Array>;
}

/** The registry on the operator's computer. */
export interface BundleServer extends Listener {
  content(): Content;
  add(more: Content): void;
  /** Offers a signed catalog, which the control planes fetch together with its blobs. */
  publish(catalog: { readonly generation: number; readonly text: string }): void;
}
