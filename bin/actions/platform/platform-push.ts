import { resolve } from 'node:path';
import { platformLayers } from '../../../cluster/index.ts';
import { defineFault, type ExitCode } from '../../../core/fault.ts';
import { plural } from '../../../core/values/plural.ts';
import { platformArtifact, pushArtifact, pushServiceCharts } from '../../../installer/index.ts';
import { lacksResource } from '../../session/kustomization-resources.ts';
import { noPlatform } from '../../session/no-platform.ts';
import { printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadRack } from '../../session/rack/load-rack.ts';
import { registryLogin } from '../../session/registry-login.ts';
import type { World } from '../../session/world.ts';
import { folderNotPushable, readUserManifests } from './read-user-manifests.ts';

const noRegistry = defineFault<{ path: string }>('bin/no-registry', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `flux.source in ${path} is not a registry that can be pushed to`,
  state: () => 'Nothing was pushed.',
  remedy: () => 'Set flux.source to an OCIRepository without `served`. For git, use `rackwright platform render`.',
});

export interface PushFlags {
  readonly from?: string;
  readonly prune: boolean;
  readonly replaceNetwork?: boolean;
}

export const platformPush = (
  path: string,
  { from, prune, replaceNetwork = false }: PushFlags,
  world: World,
): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const { spec } = (await loadRack(path, {}, world)).rackFile;
    const source = spec.flux?.source;
    if (platformLayers(spec).length === 0) throw noPlatform({ path });
    if (source?.kind !== 'OCIRepository' || source.served) throw noRegistry({ path });
    if (from !== undefined && (await lacksResource(from, 'platform', world))) {
      throw folderNotPushable({
        folder: from,
        why: 'its kustomization.yaml does not list `- platform` under resources',
      });
    }
    const own = from === undefined ? undefined : await readUserManifests(resolve(world.workingDirectory, from), world);
    const artifact = await platformArtifact(spec, own);
    if (spec.airGap !== undefined)
      return (await import('./push-to-rack.ts')).pushToRack(
        path,
        artifact,
        { ...source, prune, replaceNetwork },
        world,
      );
    const login = await registryLogin(source.url, world);
    const [options, { signal }] = [{ ...source, login, prune }, new AbortController()];
    await pushServiceCharts(spec, options, world.openHttp, signal);
    const is = await pushArtifact(artifact, { ...options, replaceNetwork }, world.openHttp, signal);
    printLines(world, [
      `${source.url}:${source.tag}@${artifact.manifest.digest}: ${plural(artifact.paths.length, 'file')}, ${is}.`,
    ]);
    return 0;
  });
