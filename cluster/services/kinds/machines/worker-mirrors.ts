import type { ImageMirror } from '../../../catalog/image-mirrors.ts';

/**
 * The files by which containerd on a worker of a tenant's cluster finds the mirrors of the rack (containerd, docs/hosts.md).
 * The images of Cluster API have it read this folder (image-builder, its config.toml).
 */
export const mirrorFiles = (mirrors: readonly ImageMirror[]) =>
  mirrors.map((mirror) => ({
    path: `/etc/containerd/certs.d/${mirror.registry === '*' ? '_default' : mirror.registry}/hosts.toml`,
    content: hostsText(mirror),
  }));

/** `server` is asked last, and is the registry itself unless another one is named. */
function hostsText({ endpoints, overridePath = false, fallback }: ImageMirror): string {
  const settings = `capabilities = ["pull", "resolve"]\noverride_path = ${overridePath}\n`;
  const quoted = endpoints.map((url) => JSON.stringify(url));
  const last = fallback ? '' : `server = ${quoted.pop()}\n${settings}`;
  // Up to 1.7 a file without this table is passed over.
  return `${last}[host]\n${quoted.map((url) => `[host.${url}]\n${settings}`).join('')}`;
}
