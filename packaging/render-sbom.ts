import { readFileSync } from 'node:fs';
import type { OutputChunk } from 'rolldown';
import about from '../package.json' with { type: 'json' };
import { bundle } from './bundle.ts';
import { bundledPackages } from './bundled-packages.ts';

interface LockedPackage {
  readonly version: string;
  readonly integrity: string;
  readonly license?: string;
}

/** The packages that are shipped beside the bundle. */
const unbundled = /^(koffi|(@koromix\/koffi|node)-linux-(x64|arm64))$/;

/**
 * Renders a CycloneDX SBOM of the npm packages in and beside the bundle, and of Debian packages given as `NAME VERSION`.
 * It has no timestamp or serial number, so that it is reproducible.
 */
export function renderSbom(chunks: readonly OutputChunk[], debianPackages: readonly string[] = []): string {
  const lock = JSON.parse(readFileSync('package-lock.json', 'utf8')) as { packages: Record<string, LockedPackage> };
  const bundled = new Set(bundledPackages(chunks).map(({ name, version }) => `${name}@${version}`));
  const npm = Object.entries(lock.packages).flatMap(([path, { version, integrity, license }]) => {
    const name = path.replace(/.*node_modules\//, '');
    if (!bundled.has(`${name}@${version}`) && !unbundled.test(name)) return [];
    const content = Buffer.from(integrity.replace('sha512-', ''), 'base64').toString('hex');
    const component = {
      type: 'library',
      name,
      version,
      purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
      hashes: [{ alg: 'SHA-512', content }],
      ...(license === undefined ? {} : { licenses: [{ expression: license }] }),
    };
    return [[component.purl, component] as const];
  });
  const debian = debianPackages.map((one) => {
    const [name = '', version = ''] = one.split(' ');
    return { type: 'library', name, version, purl: `pkg:deb/debian/${name}@${encodeURIComponent(version)}` };
  });
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: { component: { type: 'application', name: about.name, version: about.version } },
    components: [...new Map(npm).values(), ...debian],
  };
  return `${JSON.stringify(sbom, undefined, 2)}\n`;
}

/** `npm run sbom` prints it for the program. */
if (import.meta.main) process.stdout.write(renderSbom(await bundle()));
