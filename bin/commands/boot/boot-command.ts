import { Option } from 'commander';
import type { TraceFlags } from '../../actions/boot/boot-trace.ts';
import type { AddCommand } from '../../session/cli.ts';
import { defaultRackFile, machineAndRackFile, namesRackFile } from '../../session/rack/rack-file-argument.ts';
import type { World } from '../../session/world.ts';

/** `rackwright boot trace`: shows a machine's last boot and where it stalled. */
export const addBootCommand: AddCommand = (program, { world, end }) => {
  program
    .command('boot')
    .description('Inspect network boots')
    .command('trace')
    .description('Show the last boot of a machine, from DHCPDISCOVER to Talos, and the likely cause of a stall')
    .argument('[machine]', 'machine name or MAC address (default: all machines)')
    .argument('[rack-file]', 'path to the rack file', defaultRackFile)
    .addOption(new Option('-o, --output <format>', 'output format').choices(['text', 'json']).default('text'))
    .option('--state <directory>', 'state directory (journal and event log)')
    .action(async (first: string | undefined, second: string, flags: TraceFlags) => {
      const [wanted, path] = await bootAndRackFile(first, second, world);
      const { bootTrace } = await import('../../actions/boot/boot-trace.ts');
      end(await bootTrace(path, wanted, flags, world));
    });
};

/** Resolves the arguments. A lone file name, as in `boot trace rack-7.yaml`, selects all machines of that rack. */
async function bootAndRackFile(
  first: string | undefined,
  second: string,
  world: World,
): Promise<readonly [string | undefined, string]> {
  if (first === undefined) return [undefined, second];
  const isAlone = second === defaultRackFile && (await namesRackFile(first, world));
  return isAlone ? [undefined, first] : machineAndRackFile(first, second, world);
}
