import { Option } from 'commander';
import type { DoctorFlags } from '../../actions/boot/doctor-boot.ts';
import type { AddCommand } from '../../session/cli.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';

/** `rackwright doctor boot`: probes for DHCP servers and checks that this host can serve network boots. */
export const addDoctorCommand: AddCommand = (program, { world, end }) => {
  program
    .command('doctor')
    .description('Diagnose network boot problems')
    .command('boot')
    .description(
      'Probe for DHCP servers as a booting machine would, and check ports, firewall, routes, files, disk space and clock',
    )
    .argument('[rack-file]', 'path to the rack file (default: rack.yaml if present)')
    .option('--interface <name>', 'provisioning network interface (default: from the rack file)')
    .addOption(new Option('-o, --output <format>', 'output format').choices(['table', 'json', 'yaml']).default('table'))
    .option('--state <directory>', 'state directory (journal and encrypted secrets)')
    .action(async (rackPath: string | undefined, flags: DoctorFlags) => {
      const { doctorBoot } = await import('../../actions/boot/doctor-boot.ts');
      end(await doctorBoot(rackPath ?? (await rackFileHere(world)), flags, world));
    });
};
