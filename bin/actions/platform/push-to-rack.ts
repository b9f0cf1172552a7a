import type { ExitCode } from '../../../core/fault.ts';
import type { OpenHttp } from '../../../core/ports.ts';
import type { OciArtifact } from '../../../installer/artifact/encode-artifact.ts';
import { ensurePushable, type PushOptions } from '../../../installer/artifact/push-artifact.ts';
import { platformContent } from '../../../installer/bundle/rack-registry/load-bundle.ts';
import { loadJob } from '../../../installer/bundle/rack-registry/registry-jobs.ts';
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
      await ensurePushable(artifact, push, direct, options.stop);
      options.bundle?.add(await platformContent(options.rackFile.spec, push.tag, artifact));
      return runOnRack(options, world, () => loadJob({ yes: true, confirm: [], prompt }));
    },
  );
