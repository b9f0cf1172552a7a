import { join, relative } from 'node:path';
import type { Node } from 'typescript/unstable/ast';
import { API, type Checker } from 'typescript/unstable/sync';

export interface SourceModule {
  /** Relative to the root of the checkout. */
  readonly path: string;
  readonly nodes: readonly Node[];
}

export interface Source {
  readonly modules: readonly SourceModule[];
  readonly checker: Checker;
}

export const productFolders = [
  'agent',
  'bin',
  'cluster',
  'core',
  'installer',
  'node-agent',
  'pxe',
  'rack',
  'talos',
  'ui',
];
const notProduct = /\.(test|fixture)\.tsx?$|\/(testing|gen)\//;

/** Parses the product code of the checkout at `root`, without its tests. The source is valid only during `read`. */
export function readSource<Result>(root: string, read: (source: Source) => Result): Result {
  const api = new API({ cwd: root });
  try {
    return read(openSource(api, root));
  } finally {
    api.close();
  }
}

function openSource(api: API, root: string): Source {
  const config = join(root, 'tsconfig.json');
  const project = api.updateSnapshot({ openProjects: [config] }).getProject(config);
  if (project === undefined) throw new Error(`cannot open ${config}`);
  const modules = project.rootFiles.flatMap((file) => {
    const path = relative(root, file);
    const isProduct = productFolders.includes(path.replace(/\/.*/, '')) && !notProduct.test(path);
    const parsed = isProduct && project.program.getSourceFile(file);
    return parsed ? [{ path, nodes: descendantsOf(parsed) }] : [];
  });
  return { modules, checker: project.checker };
}

/** Returns the node and everything below it. */
export function descendantsOf(node: Node, found: Node[] = []): readonly Node[] {
  found.push(node);
  node.forEachChild((child) => void descendantsOf(child, found));
  return found;
}
