import { type Command, InvalidArgumentError } from 'commander';
import type { AssetFlags } from '../../actions/boot/assets.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, listOutput } from '../../session/parse-options.ts';
import { defaultRackFile, fileAndRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright assets pull|list|verify|export|import`: manages boot images. */
export const addAssetsCommand: AddCommand = (program, { world, end }) => {
  const assets = program
    .command('assets')
    .description('Download, pin and verify boot images; see bundle for air-gapped sites');
  const verb = (name: string, description: string): Command => withImages(assets.command(name), description);
  const withImages = (command: Command, description: string) =>
    command
      .description(description)
      .argument('[rack-file]', 'path to the rack file', defaultRackFile)
      .option('--arch <architecture>', 'amd64 or arm64 (repeatable; default: from the rack file)', collectArchitecture)
      .option('--factory <url>', 'Image Factory URL (default: from the rack file)')
      .option('--certificate <file>', 'PEM certificate that UKIs must be signed with')
      .option('--cache <directory>', 'image cache directory');
  const load = () => import('../../actions/boot/assets.ts');

  verb('pull', 'Download missing images and pin new ones in rackwright.lock')
    .option('--dry-run', 'show what would be downloaded; exits with 2 if anything is missing')
    .action(async (path: string, flags: AssetFlags) => end(await (await load()).pullImages(path, flags, world)));
  verb('list', 'List required images with their pin and cache status, and local iPXE binaries')
    .option('--ipxe <directory>', 'directory to search first for iPXE binaries')
    .addOption(listOutput())
    .action(async (path: string, flags: AssetFlags) => end(await (await load()).listImages(path, flags, world)));
  verb('verify', 'Verify the size, SHA-256, version and signature of every pinned image').action(
    async (path: string, flags: AssetFlags) => end(await (await load()).verifyImages(path, flags, world)),
  );
  withImages(
    assets.command('export').argument('<bundle>', 'bundle file to write'),
    'Export all pinned images to a bundle for an air-gapped site',
  ).action(async (first: string, second: string, flags: AssetFlags) => {
    const [bundle, path] = await fileAndRackFile(first, second, world);
    end(await (await load()).exportImages(path, bundle, flags, world));
  });
  withImages(
    assets.command('import').argument('<bundle>', 'bundle file to read'),
    'Import a bundle into the cache and its pins into rackwright.lock',
  ).action(async (first: string, second: string, flags: AssetFlags) => {
    const [bundle, path] = await fileAndRackFile(first, second, world);
    end(await (await load()).importImages(path, bundle, flags, world));
  });
};

function collectArchitecture(value: string, values: readonly string[] = []): readonly string[] {
  if (value !== 'amd64' && value !== 'arm64') throw new InvalidArgumentError('must be amd64 or arm64');
  return collect(value, values);
}
