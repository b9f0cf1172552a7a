import type { ExitCode } from '../../../core/fault.ts';
import type { OpenHttp } from '../../../core/ports.ts';
import { registryUrlsOf } from '../../../core/rack-spec/air-gap.ts';
import type { OciArtifact } from '../../../installer/artifact/encode-artifact.ts';
import { ensurePushable, type PushOptions } from '../../../installer/artifact/push-artifact.ts';
import { ensureContent } from '../../../installer/bundle/rack-registry/ensure-content.ts';
import { platformContent } from '../../../installer/bundle/rack-registry/load-bundle.ts';
import { loadJob } from '../../../installer/bundle/rack-registry/registry-jobs.ts';
import { fluxSourceRepository } from '../../../rack/file/with-air-gap.ts';
import { runOnRack } from '../../../rack/run/run-on-rack.ts';
import { runRackCommand } from '../../session/rack/run-rack-command.ts';
import type { World } from '../../session/world.ts';

/** Pushes the platform of an air-gapped rack. Its registries accept no writes, and fetch it from this computer instead. */
export const pushToRack = (path: string, artifact: OciArtifact, push: PushOptions, world: World): Promise<ExitCode> =>
  runRackCommand(
    {
      path,
      flags: { output: 'text', tui: false, bundle: [] },
      command: `rackwright platform push ${path}`,
      readOnly: false,
    },
    world,
    async (options, prompt) => {
      const direct: OpenHttp = (call, signal) => world.openHttp({ ...call, isDirect: true }, signal);
      const { spec } = options.rackFile;
      // Every control plane has to respond anyway, and the VIP may be moving.
      const first = new URL(registryUrlsOf(spec)[0] ?? '').host;
      await ensurePushable(artifact, { ...push, url: `oci://${first}/${fluxSourceRepository}` }, direct, options.stop);
      options.bundle?.add(await platformContent(spec, push.tag, artifact));
      const load = loadJob({ yes: true, confirm: [], prompt });
      return runOnRack(options, world, () => ({
        ...load,
        async work(rack) {
          // Flux would start an upgrade whose charts or images it cannot get.
          await ensureContent(rack, 'all');
          return load.work(rack);
        },
      }));
    },
  );
