import type { ImagesFlags } from '../../actions/platform/platform-images.ts';
import type { PinFlags } from '../../actions/platform/platform-pin.ts';
import type { PushFlags } from '../../actions/platform/platform-push.ts';
import type { RenderFlags } from '../../actions/platform/platform-render.ts';
import type { PlatformStatusFlags } from '../../actions/platform/platform-status.ts';
import type { AddCommand } from '../../session/cli.ts';
import { type ListOutput, listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright platform`: manages the layers that Flux installs on top of Kubernetes. */
export const addPlatformCommand: AddCommand = (program, { world, end }) => {
  const platform = program.command('platform').description('Manage the platform components that Flux installs');
  platform
    .command('render')
    .description('Render the platform manifests into the Flux repository (offline)')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--to <directory>', 'local directory that corresponds to flux.source.path (default: print to stdout)')
    .option('--replace-network', 'allow adding or removing Kube-OVN, which disconnects running pods', false)
    .action(async (path: string, flags: RenderFlags) => {
      const { platformRender } = await import('../../actions/platform/platform-render.ts');
      end(await platformRender(path, flags, world));
    });
  platform
    .command('push')
    .description('Push the platform manifests to the OCI registry that Flux reconciles from; no machine is contacted')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--from <directory>', 'directory of additional manifests to include, such as tenants and services')
    .option('--prune', 'push even if files from the last push are missing; Flux then deletes their resources', false)
    .option('--replace-network', 'allow adding or removing Kube-OVN, which disconnects running pods', false)
    .action(async (path: string, flags: PushFlags) => {
      const { platformPush } = await import('../../actions/platform/platform-push.ts');
      end(await platformPush(path, flags, world));
    });
  platform
    .command('diff')
    .description(
      'Show what the rack file would add, change and remove in the cluster; exits with 2 if anything differs',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .action(async (path: string, flags: { output: ListOutput }) => {
      const { platformDiff } = await import('../../actions/platform/platform-diff.ts');
      end(await platformDiff(path, flags, world));
    });
  platform
    .command('status')
    .description(
      'Show the status of each layer and what it is waiting for, most severe first; exits with 2 unless all are ready',
    )
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .option('-w, --watch', 'watch for changes until Ctrl-C', false)
    .action(async (path: string, flags: PlatformStatusFlags) => {
      const { platformStatus } = await import('../../actions/platform/platform-status.ts');
      end(await platformStatus(path, flags, world));
    });
  platform
    .command('pin')
    .description('Pin every image and chart by digest; exits with 2 unless all were resolved')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .option('--trust', 'also pin artifacts that differ from their upstream release', false)
    .action(async (path: string, flags: PinFlags) => {
      const { platformPin } = await import('../../actions/platform/platform-pin.ts');
      end(await platformPin(path, flags, world));
    });
  platform
    .command('images')
    .description('List every image, chart and manifest of the platform, for mirroring')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .option('--resolve', 'query the upstream sources for digests that are not pinned', false)
    .action(async (path: string, flags: ImagesFlags) => {
      const { platformImages } = await import('../../actions/platform/platform-images.ts');
      end(await platformImages(path, flags, world));
    });
};
