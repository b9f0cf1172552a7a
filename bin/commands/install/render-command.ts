import type { RenderConfigFlags } from '../../actions/install/render-config.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile, machineAndRackFile, namesRackFile } from '../../session/rack/rack-file-argument.ts';

/** `rackwright render config`: prints or writes machine configs offline. */
export const addRenderCommand: AddCommand = (program, { world, end }) => {
  program
    .command('render')
    .description('Render what the rack file generates')
    .command('config')
    .description('Print or write Talos machine configs (offline; secrets are placeholders)')
    .argument('[machine]', 'machine name (default: all machines)')
    .argument('[rack-file]', `path to the rack file (default: "${defaultRackFile}")`)
    .option('--to <directory>', 'write one MACHINE.yaml per machine (default: print to stdout)')
    .option('--show-secrets', 'use the real secrets, and the disks and links last seen, so that talosctl can apply it')
    .option('--state <directory>', 'state directory of the rack')
    .action(async (first: string | undefined, second: string | undefined, flags: RenderConfigFlags) => {
      const [machine, path] =
        first === undefined || (second === undefined && (await namesRackFile(first, world)))
          ? [undefined, first ?? defaultRackFile]
          : await machineAndRackFile(first, second ?? defaultRackFile, world);
      const { renderConfig } = await import('../../actions/install/render-config.ts');
      end(await renderConfig(machine, path, flags, world));
    });
};
