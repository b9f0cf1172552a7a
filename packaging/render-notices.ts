import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Renders the licences of the npm packages that these bundled modules belong to. */
export function renderNotices(moduleIds: readonly string[]): string {
  const folders = new Set(
    moduleIds.flatMap((id) => /^[^\0].*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0] ?? []),
  );
  const notices = [...folders].map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Record<
      string,
      string
    >;
    const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)(\.|-|$)/i.test(file));
    const texts = files.toSorted().map((file) => readFileSync(join(folder, file), 'utf8').trim());
    return [`# ${name} ${version} (${license})`, ...texts].join('\n\n');
  });
  return `${notices.toSorted().join('\n\n\n')}\n`;
}
