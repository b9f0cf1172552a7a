import type { ServiceListFlags } from '../../actions/platform/service-list.ts';
import type { ServiceNewFlags } from '../../actions/platform/service-new.ts';
import type { AddCommand } from '../../session/cli.ts';
import { collectValue, listOutput } from '../../session/parse-options.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright service`: manages tenant services. */
export const addServiceCommand: AddCommand = (program, { world, end }) => {
  const service = program
    .command('service')
    .description('Manage tenant services (databases, queues, virtual machines, clusters, buckets)');
  service
    .command('new')
    .description('Generate a service in the Flux repository (offline; never overwrites files)')
    .argument('<kind>', 'service kind (see rackwright service list)')
    .argument('<name>', 'service name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .requiredOption('--tenant <tenant>', 'tenant that owns the service')
    .option('--set <value>', 'set a value, e.g. size=20Gi (repeatable)', collectValue)
    .option('--out <directory>', 'local directory that corresponds to flux.source.path (default: print to stdout)')
    .action(async (kind: string, name: string, path: string, flags: ServiceNewFlags) => {
      const { serviceNew } = await import('../../actions/platform/service-new.ts');
      end(await serviceNew(kind, name, path, flags, world));
    });
  service
    .command('list')
    .description('List the service kinds available on this rack, and their values')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(listOutput())
    .action(async (path: string, flags: ServiceListFlags) => {
      const { serviceList } = await import('../../actions/platform/service-list.ts');
      end(await serviceList(path, flags, world));
    });
};
