import { dirname, join, resolve } from 'node:path';
import { chartsFolder, platformLayers, refuseNetworkChange, renderTree } from '../../../cluster/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { warnIfNotInKustomization } from '../../session/kustomization-resources.ts';
import { noPlatform } from '../../session/no-platform.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface RenderFlags {
  readonly to?: string;
  readonly replaceNetwork?: boolean;
}

export const platformRender = (path: string, { to, replaceNetwork }: RenderFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { files, workingDirectory, out } = world;
    const { spec } = (await loadRack(path, {}, world)).rackFile;
    const tree = renderTree(spec);
    if (tree.length === 0) throw noPlatform({ path });
    if (to === undefined) {
      // Skip chart templates, which are not valid YAML.
      const objects = tree.filter((file) => !file.path.startsWith(`${chartsFolder}/`));
      for (const { path: name, text } of objects) out.write(`---\n# ${name}\n${text}`);
      return 0;
    }
    const root = resolve(workingDirectory, to);
    if (!replaceNetwork) {
      // Folders of removed layers stay on disk, so only this file says which layers are in use.
      const published = (await files.readText(join(root, 'platform/layers.yaml'))) ?? '';
      const before = [...published.matchAll(/^ {2}name: (\S+)/gm)].map(([, id = '']) => id);
      refuseNetworkChange(
        before,
        platformLayers(spec).map(({ id }) => id),
      );
    }
    for (const { path: name, text } of tree) {
      const file = join(root, name);
      await files.makeDirectory(dirname(file), 0o755);
      await files.writeAtomically(file, text, 0o644);
    }
    printLines(world, [
      `Wrote ${plural(tree.length, 'file')} to ${join(to, 'platform')}. Commit and push for Flux to reconcile.`,
    ]);
    await warnIfNotInKustomization(to, 'platform', world);
    return 0;
  });
