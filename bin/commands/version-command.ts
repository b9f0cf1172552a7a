import { Option } from 'commander';
import { supportedTalosMinors } from '../../core/rack-spec/supported-versions.ts';
import { buildCommit } from '../build-commit.ts';
import type { AddCommand } from '../session/cli.ts';

/** `rackwright version`: prints version information. */
export const addVersionCommand: AddCommand = (program, { world, end }) => {
  program
    .command('version')
    .description('Print the Rackwright version and commit, the Node version and the supported Talos releases')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .action(({ output }: { output: 'text' | 'json' }) => {
      const found = {
        rackwright: program.version() ?? '',
        commit: buildCommit,
        node: process.versions.node,
        talos: supportedTalosMinors,
      };
      if (output === 'json') world.out.write(`${JSON.stringify(found, undefined, 2)}\n`);
      else {
        const lines = [
          `rackwright ${found.rackwright}`,
          `commit ${found.commit}`,
          `node ${found.node}`,
          `talos ${found.talos.join(', ')}`,
        ];
        world.out.write(`${lines.join('\n')}\n`);
      }
      end(0);
    });
};
