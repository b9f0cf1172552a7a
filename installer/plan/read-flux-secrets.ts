import { resolve } from 'node:path';
import { fluxNamespace, type KubeObject, parseManifests } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';

const secretsUnusable = defineFault<{ path: string; why: string }>('installer/flux-secrets-unusable', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path, why }) => `Cannot use flux.secretsFile ${path}: ${why}`,
  state: () => 'Nothing was started.',
  remedy: ({ path }) =>
    `Write the Secrets to it, for example: flux create secret git NAME --url URL … --export > ${path}`,
});

/**
 * Reads the Secrets that Flux needs for its sources, and puts them into its namespace. Faults:
 * `installer/flux-secrets-unusable`, `kube/not-a-manifest`. Neither quotes a value.
 */
export async function readFluxSecrets(
  { directory, file }: { readonly directory: string; readonly file: string | undefined },
  files: Pick<Files, 'readText'>,
): Promise<readonly KubeObject[]> {
  if (file === undefined) return [];
  const path = resolve(directory, file);
  const text = await files.readText(path);
  if (text === undefined) throw secretsUnusable({ path, why: 'it does not exist' });
  const objects = parseManifests(text, path);
  if (objects.length === 0) throw secretsUnusable({ path, why: 'it is empty' });
  return objects.map((object) => {
    const why = problemOf(object);
    if (why !== undefined) throw secretsUnusable({ path, why: `${object.kind} ${object.metadata.name} ${why}` });
    return { ...object, metadata: { ...object.metadata, namespace: fluxNamespace } };
  });
}

function problemOf(object: KubeObject): string | undefined {
  const { namespace = fluxNamespace } = object.metadata;
  if (object.kind !== 'Secret') return 'is not a Secret';
  if (namespace !== fluxNamespace) return `is in the namespace ${namespace}, not ${fluxNamespace}`;
  return 'sops' in object ? 'is encrypted with sops; decrypt it first' : undefined;
}
