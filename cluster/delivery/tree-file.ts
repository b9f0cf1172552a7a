import { stringify } from 'yaml';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { fluxPath } from '../flux/flux-objects.ts';

/** A file of the repository, with its path in the folder that `flux.source.path` names. */
export interface TreeFile {
  readonly path: string;
  readonly text: string;
}

/** Kustomize and Kubernetes read YAML 1.1, in which `2024-04-01` is a moment and `no` is false unless they are quoted. */
const form = { compat: 'yaml-1.1', lineWidth: 0, aliasDuplicateObjects: false } as const;

/** Objects as a file, below what a reader has to know of it, line by line. */
export const treeFile = (path: string, remarks: readonly string[], objects: readonly object[]): TreeFile => ({
  path,
  text: `${remarks.map((line) => `# ${line}\n`).join('')}${objects
    .map((object) => stringify(object, form))
    .join('---\n')}`,
});

/** What tells kustomize, and with it Flux, which files and folders beside it count. */
export const listOfResources = (resources: readonly string[]) => ({
  apiVersion: 'kustomize.config.k8s.io/v1beta1',
  kind: 'Kustomization',
  resources,
});

/** What the cluster was handed to Flux with, and a folder of the tree as a Kustomization names it. */
export function inSource({ flux }: RackSpec): { readonly kind: string; readonly pathOf: (folder: string) => string } {
  const { kind = 'GitRepository', path = './' } = flux.source ?? {};
  const root = fluxPath(path).replace(/\/$/, '');
  return { kind, pathOf: (folder) => `${root}/${folder}` };
}
