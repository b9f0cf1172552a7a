import type { TenantNewFlags } from '../../actions/platform/tenant-new.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright tenant`: manages tenants. */
export const addTenantCommand: AddCommand = (program, { world, end }) => {
  program
    .command('tenant')
    .description('Manage tenants (isolated namespaces)')
    .command('new')
    .description('Generate a tenant in the Flux repository (offline; never overwrites files)')
    .argument('<name>', 'tenant name')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .requiredOption('--cpu <processors>', 'quota for the total CPU requests of its pods, e.g. 8')
    .requiredOption('--memory <amount>', 'memory quota, e.g. 32Gi')
    .option('--storage <amount>', 'storage quota (default: unlimited)')
    .option('--parent <tenant>', 'parent tenant')
    .option('--out <directory>', 'local directory that corresponds to flux.source.path (default: print to stdout)')
    .action(async (name: string, path: string, flags: TenantNewFlags) => {
      const { tenantNew } = await import('../../actions/platform/tenant-new.ts');
      end(await tenantNew(name, path, flags, world));
    });
};
