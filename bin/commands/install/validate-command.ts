import { Option } from 'commander';
import type { ValidateFlags } from '../../actions/install/validate.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright validate`: validates a rack file offline. */
export const addValidateCommand: AddCommand = (program, { world, end }) => {
  program
    .command('validate')
    .description('Validate a rack file and its patches (offline, no privileges needed)')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json', 'yaml']).default('text'))
    .action(async (path: string, flags: ValidateFlags) => {
      const { validate } = await import('../../actions/install/validate.ts');
      end(await validate(path, flags, world));
    });
};
