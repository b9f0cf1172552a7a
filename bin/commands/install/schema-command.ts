import type { AddCommand } from '../../session/cli.ts';

/** `rackwright schema`: prints the rack file's JSON Schema for editors. */
export const addSchemaCommand: AddCommand = (program, { world, end }) => {
  program
    .command('schema')
    .description('Print the JSON Schema of the rack file, for editors')
    .action(async () => {
      const { printSchema } = await import('../../actions/install/print-schema.ts');
      end(await printSchema(world));
    });
};
