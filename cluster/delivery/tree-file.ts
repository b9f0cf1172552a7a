import { stringify } from 'yaml';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { fluxPath } from '../flux/flux-objects.ts';

/** A file in the repository. Its path is relative to `flux.source.path`. */
export interface TreeFile {
  readonly path: string;
  readonly text: string;
}

/** Kustomize and Kubernetes parse YAML 1.1, where an unquoted `2024-04-01` is a timestamp and `no` is false. */
const yamlOptions = { compat: 'yaml-1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;

/** Renders objects as a YAML file, with the remarks as comment lines at the top. */
export const treeFile = (path: string, remarks: readonly string[], objects: readonly object[]): TreeFile => ({
  path,
  text: `${remarks.map((line) => `# ${line}\n`).join('')}${objects
    .map((object) => stringify(object, yamlOptions))
    .join('---\n')}`,
});

/** A kustomization.yaml that lists the files and folders for kustomize and Flux to include. */
export const listOfResources = (resources: readonly string[]) => ({
  apiVersion: 'kustomize.config.k8s.io/v1beta1',
  kind: 'Kustomization',
  resources,
});

/** Returns the kind of the Flux source, and a function that maps a folder of the tree to a Kustomization path. */
export function fluxSourcePaths({ flux }: RackSpec): {
  readonly kind: string;
  readonly pathOf: (folder: string) => string;
} {
  const { kind = 'GitRepository', path = './' } = flux?.source ?? {};
  const root = fluxPath(path).replace(/\/$/, '');
  return { kind, pathOf: (folder) => `${root}/${folder}` };
}
