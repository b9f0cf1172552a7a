import type { ImageMirror } from '../../../catalog/image-mirrors.ts';

/**
 * The files that point containerd on a tenant worker at the rack's mirrors (containerd's hosts.toml format). The Cluster API
 * images are configured to read this folder (image-builder, config.toml).
 */
export const mirrorFiles = (mirrors: readonly ImageMirror[]) =>
  mirrors.map((mirror) => ({
    path: `/etc/containerd/certs.d/${mirror.registry === '*' ? '_default' : mirror.registry}/hosts.toml`,
    content: hostsText(mirror),
  }));

/** `server` is tried last and defaults to the upstream registry. */
function hostsText({ endpoints, overridePath = false, fallback }: ImageMirror): string {
  const settings = `capabilities = ["pull", "resolve"]\noverride_path = ${overridePath}\n`;
  const quoted = endpoints.map((url) => JSON.stringify(url));
  const last = fallback ? '' : `server = ${quoted.pop()}\n${settings}`;
  // containerd up to 1.7 ignores a file without this table.
  return `${last}[host]\n${quoted.map((url) => `[host.${url}]\n${settings}`).join('')}`;
}
