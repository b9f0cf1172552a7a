import type { Endpoint, Listener, Network } from '../../core/ports.ts';
import type { OciArtifact } from './encode-artifact.ts';

/**
 * Serves one artifact as a read-only registry. It has no tags: the values may be secret, so a client must know the
 * digest.
 */
export const serveArtifact = (
  { manifest, config, layer }: OciArtifact,
  at: Endpoint,
  network: Pick<Network, 'serveHttp'>,
): Promise<Listener> =>
  network.serveHttp(at, async ({ method, path }) => {
    const empty = (status: number) => ({ status, headers: { 'Content-Length': '0' } });
    if (method !== 'GET' && method !== 'HEAD') return empty(405);
    if (path === '/v2/') return empty(200);
    const [, requested] = /^\/v2\/[^/]+\/(?:manifests|blobs)\/([^/]+)$/.exec(path) ?? [];
    const part = [manifest, config, layer].find(({ digest }) => digest === requested);
    if (part === undefined) return empty(404);
    const { mediaType, digest, bytes } = part;
    const headers = {
      'Content-Type': mediaType,
      'Content-Length': String(bytes.length),
      'Docker-Content-Digest': digest,
    };
    return { status: 200, headers, body: bytes };
  });
