import { cp, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { completionScripts } from '../../bin/completion/completion-scripts.ts';
import { rackJsonSchema } from '../../rack/file/rack-json-schema.ts';
import { makeWorldReadable } from '../make-world-readable.ts';
import { nodeFlags } from '../set-up.ts';
import type { Architecture } from './architectures.ts';
import { copyLockedPackage } from './copy-locked-package.ts';
import { renderManPages } from './render-man-pages.ts';

/** Fills `folder` with the bundle in `lib`, and the Node and koffi of an architecture. Returns `folder`. */
export async function copyProgram(lib: string, { npm }: Architecture, folder: string): Promise<string> {
  await cp(lib, join(folder, 'lib'), { recursive: true });
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }\n');
  for (const name of ['koffi', `@koromix/koffi-linux-${npm}`])
    await copyLockedPackage(name, join(folder, 'node_modules', name));
  const node = `${folder}-node`;
  await copyLockedPackage(`node-linux-${npm}`, node);
  await rename(join(node, 'bin/node'), join(folder, 'node'));
  await rename(join(node, 'LICENSE'), join(folder, 'node.LICENSE'));
  await rm(node, { recursive: true });
  await makeWorldReadable(folder);
  return folder;
}

/** Uses `exec`, so that Node keeps the pid that the service manager started and passed its sockets to. */
const launcher = `#!/bin/sh
home=$(dirname "$(readlink -f "$0")")/../lib/rackwright
exec "$home/node" ${nodeFlags.join(' ')} "$home/lib/rackwright.js" "$@"
`;

/** Lays out an installation under `root`, as under /usr. It works from any location. */
export async function assembleTree(
  root: string,
  { program, nodeAgent }: { readonly program: string; readonly nodeAgent: string },
): Promise<void> {
  const write = async (path: string, text: string, mode = 0o644) => {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), text, { mode });
  };
  const copy = (from: string, to: string) => cp(from, join(root, to), { recursive: true });
  await write('bin/rackwright', launcher, 0o755);
  await copy(program, 'lib/rackwright');
  await copy(nodeAgent, 'lib/rackwright/node-agent');
  for (const name of await readdir('packaging/systemd')) {
    const unit = await readFile(join('packaging/systemd', name), 'utf8');
    await write(`lib/systemd/system/${name}`, unit.replaceAll('/usr/local/bin/rackwright', 'rackwright'));
  }
  for (const name of ['README.md', 'CHANGELOG.md', 'LICENSE', 'docs', 'examples'])
    await copy(name, `share/doc/rackwright/${name}`);
  await write('share/rackwright/rack.schema.json', `${JSON.stringify(rackJsonSchema(), undefined, 2)}\n`);
  await write('share/bash-completion/completions/rackwright', completionScripts.bash);
  await write('share/zsh/vendor-completions/_rackwright', completionScripts.zsh);
  await write('share/fish/vendor_completions.d/rackwright.fish', completionScripts.fish);
  for (const [name, text] of renderManPages()) await write(`share/man/man1/${name}.1`, text);
  await makeWorldReadable(root);
}
