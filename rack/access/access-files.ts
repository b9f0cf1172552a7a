import { join } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** Paths of a cluster's kubeconfig and talosconfig, next to its rack file. */
export interface AccessFiles {
  readonly kubeconfig: string;
  readonly talosconfig: string;
}

export const accessFilesOf = ({ name }: Pick<RackSpec, 'name'>, directory: string): AccessFiles => ({
  kubeconfig: join(directory, `${name}.kubeconfig`),
  talosconfig: join(directory, `${name}.talosconfig`),
});

export const foreignFile = defineFault<{ path: string }>('installer/file-in-the-way', {
  kind: 'operator',
  title: ({ path }) => `${path} already exists and does not belong to this cluster`,
  state: () => 'The file was not changed.',
  remedy: ({ path }) => `Move ${path} elsewhere and run the same command again.`,
});
