import { createHash } from 'node:crypto';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import about from '../../package.json' with { type: 'json' };
import { bundle } from '../bundle.ts';
import { renderSbom } from '../render-sbom.ts';
import { type Architecture, architectures } from './architectures.ts';
import { assembleTree, copyProgram } from './assemble-tree.ts';
import { buildImages } from './build-images.ts';
import { writeArchive, writeDeb } from './write-archives.ts';

/** `npm run package [-- --arch x64] [--out FOLDER]` builds the release files. The same inputs give the same bytes. */
const { values } = parseArgs({
  options: { arch: { type: 'string', multiple: true }, out: { type: 'string' } },
});
const wanted = architectures.filter(({ npm }) => values.arch?.includes(npm) ?? true);
if (values.arch !== undefined && wanted.length !== new Set(values.arch).size) {
  console.error(`--arch must be ${architectures.map(({ npm }) => npm).join(' or ')}.`);
  process.exit(4);
}
const out = resolve(values.out ?? 'dist/release');
if (values.out === undefined) await rm(out, { recursive: true, force: true });
await mkdir(out, { recursive: true });
if ((await readdir(out)).length > 0) {
  console.error(`${out} is not empty.`);
  process.exit(4);
}

process.umask(0o022);
const work = await mkdtemp(join(tmpdir(), 'rackwright-release-'));
try {
  const lib = join(work, 'lib');
  const chunks = await bundle(lib);
  const programs = new Map<Architecture, string>();
  for (const one of wanted) programs.set(one, await copyProgram(lib, one, join(work, `program-${one.npm}`)));
  const images = await buildImages(programs, work);
  const nameOf = (product: string) => `${product}-${about.version}`;
  await writeArchive(images.rackwright, '.', join(out, `${nameOf('rackwright')}.oci.tar`));
  await writeArchive(images.nodeAgent, '.', join(out, `${nameOf('node-agent')}.oci.tar`));
  for (const [architecture, program] of programs) {
    const name = `${nameOf('rackwright')}-linux-${architecture.npm}`;
    await assembleTree(join(work, name), { program, nodeAgent: images.nodeAgent });
    await writeArchive(work, name, join(out, `${name}.tar.gz`));
    await writeDeb(join(work, name), architecture, out);
  }
  await writeFile(join(out, `${nameOf('rackwright')}.cdx.json`), renderSbom(chunks, images.debianPackages));
  await writeChecksums();
  if (values.out === undefined) {
    // Where `rackwright node-agent push` looks when it runs from this checkout.
    await rm('dist/node-agent', { recursive: true, force: true });
    await cp(images.nodeAgent, 'dist/node-agent', { recursive: true });
  }
  console.log([`Wrote to ${out}:`, ...(await readdir(out)).toSorted()].join('\n  '));
} finally {
  await rm(work, { recursive: true, force: true });
}

async function writeChecksums(): Promise<void> {
  let text = '';
  for (const name of (await readdir(out)).toSorted())
    text += `${createHash('sha256')
      .update(await readFile(join(out, name)))
      .digest('hex')}  ${name}\n`;
  await writeFile(join(out, 'SHA256SUMS'), text);
}
