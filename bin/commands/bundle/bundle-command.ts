import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Endpoint } from '../../../core/ports.ts';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import type { CreateFlags } from '../../actions/bundle/bundle-create.ts';
import type { HostFlags } from '../../actions/bundle/bundle-host.ts';
import type { ListFlags } from '../../actions/bundle/bundle-list.ts';
import type { RegistryFlags } from '../../actions/bundle/bundle-load.ts';
import type { PushFlags } from '../../actions/bundle/bundle-push.ts';
import type { ServeFlags } from '../../actions/bundle/bundle-serve.ts';
import type { VerifyFlags } from '../../actions/bundle/bundle-verify.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collect, listOutput, parseCount } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright bundle …`: everything that a rack with no uplink needs, in one file. */
export const addBundleCommand: AddCommand = (program, cli) => {
  const { world, end } = cli;
  const bundle = program.command('bundle').description('Carry all images, charts and boot files to an air-gapped site');
  const onFile = (name: string, description: string): Command =>
    bundle.command(name).description(description).argument('<bundle>', 'bundle file', parseBundleName);
  const rackFile = ['[rack-file]', 'path to the rack file', defaultRackFile] as const;
  const key = ['--key <file>', 'PEM public key that the bundle must be signed with'] as const;
  const releases = (description: string) =>
    new Option('--talos <version>', `${description} (repeatable)`).argParser(collectRelease);
  const alsoRelease = 'also include this Talos release, such as one on the upgrade path';
  const changesRack = (command: Command): Command =>
    command
      .argument(...rackFile)
      .option('--dry-run', 'show the plan without running it; exits with 2 if there are changes', false)
      .option('-y, --yes', 'skip the confirmation prompt', false)
      .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
      .option('--no-tui', 'print plain lines instead of the TUI')
      .option('--state <directory>', 'state directory (journal and encrypted secrets)');

  bundle
    .command('list')
    .description('List everything that a rack file needs from outside')
    .argument(...rackFile)
    .addOption(releases(alsoRelease))
    .addOption(listOutput())
    .action(async (path: string, flags: ListFlags) =>
      end(await (await import('../../actions/bundle/bundle-list.ts')).bundleList(path, flags, world)),
    );
  onFile('create', 'Download everything that a rack file needs into one file, and pin it in rackwright.lock')
    .argument(...rackFile)
    .option('--since <bundle>', 'leave out the layers that this earlier bundle has (repeatable)', collect)
    .addOption(releases(alsoRelease))
    .option('--all-platforms', 'keep every platform of each image, which some registries need for bundle push', false)
    .option(
      '--mirror <url>',
      'download all images through this registry',
      matching(/^https?:\/\/[^/@\s]+(\/\S*)?$/, 'an http or https URL'),
    )
    .option('--parallel <count>', 'number of parallel downloads (default: 6)', parseCount)
    .option('--sign-key <file>', 'PEM private key to sign the bundle with')
    .option('--image <path>', "OCI archive or layout of Rackwright's image (default: built from this installation)")
    .option('--cache <directory>', 'download cache directory')
    .action(async (file: string, path: string, flags: CreateFlags) =>
      end(await (await import('../../actions/bundle/bundle-create.ts')).bundleCreate(file, path, flags, world)),
    );
  onFile('verify', 'Check every digest in a bundle, and optionally its signature')
    .option(...key)
    .action(async (file: string, flags: VerifyFlags) =>
      end(await (await import('../../actions/bundle/bundle-verify.ts')).bundleVerify(file, flags, world)),
    );
  onFile('push', 'Copy a bundle to a registry that the site already has')
    .argument(
      '<registry>',
      'oci://HOST, or oci://HOST/PATH',
      matching(/^oci:\/\/[^/@\s]+(\/[^@\s]*)?$/, 'like oci://registry.lab'),
    )
    .option('--insecure', 'use plain HTTP', false)
    .option('--keep-hosts', 'put the upstream registry in front of each repository', false)
    .option(
      '--files <directory>',
      'write the manifests and boot files, which a registry cannot serve, to this directory',
    )
    .option(...key)
    .action(async (file: string, url: string, flags: PushFlags) =>
      end(await (await import('../../actions/bundle/bundle-push.ts')).bundlePush(file, url, flags, world)),
    );
  onFile('serve', 'Serve a bundle as a read-only registry until interrupted')
    .requiredOption('--listen <address:port>', 'IPv4 address and port to listen on', parseListen)
    .option('--sntp', 'also serve the time, on UDP port 123', false)
    .option(...key)
    .action(async (file: string, flags: ServeFlags) =>
      end(await (await import('../../actions/bundle/bundle-serve.ts')).bundleServe(file, flags, world)),
    );
  changesRack(onFile('load', 'Copy a bundle to the registry on the control planes')).action(
    async (file: string, path: string, flags: RegistryFlags) =>
      end(await (await import('../../actions/bundle/bundle-load.ts')).bundleLoad(file, path, flags, cli)),
  );
  changesRack(bundle.command('prune').description('Delete what the rack no longer uses from the control planes'))
    .addOption(releases('keep this Talos release, for a rollback'))
    .action(async (path: string, flags: RegistryFlags) =>
      end(await (await import('../../actions/bundle/bundle-load.ts')).bundlePrune(path, flags, cli)),
    );
  bundle
    .command('host')
    .description('Run the registry of a control plane; its machine config starts this as a static pod')
    .requiredOption('--data <directory>', 'directory of the content')
    .requiredOption('--port <port>', 'TCP port to listen on', parseCount)
    .requiredOption('--signer <key>', 'public key of the catalog', matching(/^[0-9a-f]{64}$/, '64 hex digits'))
    .option('--peer <url>', 'registry to copy content from (repeatable)', collect)
    .option('--sntp', 'also serve the time, on UDP port 123', false)
    .action(async (flags: HostFlags) =>
      end(await (await import('../../actions/bundle/bundle-host.ts')).bundleHost(flags, world)),
    );
};

const matching =
  (pattern: RegExp, expected: string) =>
  (value: string): string => {
    if (!pattern.test(value)) throw new InvalidArgumentError(`must be ${expected}`);
    return value;
  };

/** `bundle create rack.yaml` would replace the rack file. */
const parseBundleName = matching(
  /^(?!.*\.(ya?ml|json|lock)$)./,
  'the bundle, such as rack.bundle; the rack file comes after it',
);

const collectRelease = (value: string, values: readonly string[] = []): readonly string[] =>
  collect(matching(/^v1\.\d+\.\d+(-[\w.]+)?$/, 'a release such as v1.13.9')(value), values);

function parseListen(value: string): Endpoint {
  const [, address = '', port] = /^(.*):(\d{1,5})$/.exec(value) ?? [];
  if (parseIpv4(address) === undefined || Number(port) > 65_535)
    throw new InvalidArgumentError('must be like 10.0.0.2:5050');
  return { address, port: Number(port) };
}
