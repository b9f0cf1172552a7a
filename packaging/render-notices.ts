import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OutputChunk } from 'rolldown';
import { bundledPackages } from './bundled-packages.ts';

/** Renders the licences of the npm packages that have code in these chunks. */
export const renderNotices = (chunks: readonly OutputChunk[]): string =>
  bundledPackages(chunks)
    .map(({ name, version, license, folder }) => {
      const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)(\.|-|$)/i.test(file));
      const texts = files.toSorted().map((file) => readFileSync(join(folder, file), 'utf8').trim());
      return `${[`# ${name} ${version} (${license})`, ...texts].join('\n\n')}\n`;
    })
    .join('\n\n');
