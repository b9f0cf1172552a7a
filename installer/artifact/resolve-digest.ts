import { buffer } from 'node:stream/consumers';
import { load } from 'js-yaml';
import { type Artifact, digList, digText } from '../../cluster/index.ts';
import type { AskHttp, OpenHttp } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { probeImage } from '../checks/probes/probe-image.ts';
import { digestOf } from './encode-artifact.ts';

/**
 * The digest that something has now: by its registry or the mirror of that, by the index of its Helm repository, or by its
 * content. `undefined` where nobody answers, and for what lies in git.
 */
export async function resolveDigest(
  { kind, reference }: Artifact,
  registries: RackSpec['registries'],
  { askHttp, openHttp }: { readonly askHttp: AskHttp; readonly openHttp: OpenHttp },
  signal: AbortSignal,
): Promise<string | undefined> {
  if (kind === 'image' || reference.startsWith('oci://')) {
    const found = await probeImage(reference.replace('oci://', ''), registries, askHttp, signal);
    return found.kind === 'there' ? found.digest : undefined;
  }
  const read = (url: string, digestIn: (bytes: Buffer) => string | undefined) =>
    openHttp({ method: 'GET', url }, signal)
      .then(async ({ status, body }) => (status === 200 ? digestIn(await buffer(body)) : undefined))
      .catch(() => undefined);
  if (kind !== 'chart') return /\.ya?ml$/.test(reference) ? read(reference, digestOf) : undefined;
  const [, repository = '', name = '', version] = /^(.*)\/([^/]+):([^:]+)$/.exec(reference) ?? [];
  return read(`${repository}/index.yaml`, (index) => {
    const entry = digList(load(index.toString()), 'entries', name).find((one) => digText(one, 'version') === version);
    return digText(entry, 'digest')?.replace(/^(sha256:)?/, 'sha256:');
  });
}
