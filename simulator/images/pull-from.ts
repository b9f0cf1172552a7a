import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { buffer } from 'node:stream/consumers';

interface Manifest {
  readonly manifests?: readonly { readonly digest: string; readonly platform?: { readonly architecture: string } }[];
  readonly config?: { readonly digest: string };
  readonly layers?: readonly { readonly digest: string }[];
}

/** Only loopback is reachable from a simulated rack. */
export const isInRack = (url: string): boolean => /^http:\/\/127(\.\d+){3}[:/]/.test(url);

/**
 * Pulls as containerd does: HEAD for the digest, then the index, the amd64 manifest and its blobs by digest. Every request
 * tries the API roots in order. Returns the root that resolved the reference, or `undefined` if the pull failed.
 */
export async function pullFrom(
  roots: readonly string[],
  repository: string,
  version: string,
  query: string,
): Promise<string | undefined> {
  const send = async (method: string, path: string) => {
    for (const root of roots.filter(isInRack)) {
      try {
        const sent = request(`${root}/${repository}/${path}${query}`, { method, agent: false }).end();
        const [response] = (await once(sent, 'response')) as [IncomingMessage];
        const bytes = await buffer(response);
        if (response.statusCode === 200)
          return { root, bytes, digest: String(response.headers['docker-content-digest']) };
      } catch {
        // The next endpoint is tried.
      }
    }
    return undefined;
  };
  const fetchBlob = async (kind: string, digest: string) => {
    const { bytes } = (await send('GET', `${kind}/${digest}`)) ?? {};
    return bytes && `sha256:${createHash('sha256').update(bytes).digest('hex')}` === digest ? bytes : undefined;
  };
  const fetchImage = async (digest: string | undefined): Promise<boolean> => {
    const bytes = digest === undefined ? undefined : await fetchBlob('manifests', digest);
    if (bytes === undefined) return false;
    const { manifests, config, layers = [] } = JSON.parse(bytes.toString()) as Manifest;
    if (manifests !== undefined)
      return fetchImage(manifests.find(({ platform }) => platform?.architecture === 'amd64')?.digest);
    for (const blob of config ? [config, ...layers] : layers)
      if ((await fetchBlob('blobs', blob.digest)) === undefined) return false;
    return true;
  };
  const resolved = await send('HEAD', `manifests/${version}`);
  return (await fetchImage(resolved?.digest)) ? resolved?.root : undefined;
}
