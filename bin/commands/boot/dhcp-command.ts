import { Argument, InvalidArgumentError, Option } from 'commander';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import { dhcpServerKinds } from '../../../pxe/print-dhcp/dhcp-server-kinds.ts';
import type { Architecture, PrintFlags } from '../../actions/boot/dhcp-print.ts';
import type { AddCommand } from '../../session/cli.ts';
import { rackFileHere } from '../../session/rack/rack-file-argument.ts';

/** `rackwright dhcp print`: prints the options that an external DHCP server needs to offer the boot files. */
export const addDhcpCommand: AddCommand = (program, { world, end }) => {
  program
    .command('dhcp')
    .description('Configure an external DHCP server for network boot')
    .command('print')
    .description('Print the boot options that Rackwright would send, as config for an external DHCP server')
    .addArgument(
      new Argument(
        '[rack-file]',
        'path to the rack file (default: rack.yaml if present); without one, pass --server and --arch',
      ),
    )
    .addOption(
      new Option('--for <server>', 'DHCP server to generate config for').choices(dhcpServerKinds).makeOptionMandatory(),
    )
    .option('--server <address>', 'IPv4 address of the boot server', parseAddress)
    .option('--http-port <port>', 'HTTP port of the boot server (default: from the rack file, or 8080)', parsePort)
    .option('--arch <list>', 'comma-separated architectures that have a UKI: amd64, arm64', parseArchitectures)
    .option('--ipxe', 'include BIOS and iPXE clients, assuming that the boot server has all iPXE binaries')
    .option('--no-ipxe', 'exclude BIOS and iPXE clients, even if iPXE is installed locally')
    .action(async (rackFile: string | undefined, flags: PrintFlags) => {
      const { dhcpPrint } = await import('../../actions/boot/dhcp-print.ts');
      end(await dhcpPrint(rackFile ?? (await rackFileHere(world)), flags, world));
    });
};

const architectures = ['amd64', 'arm64'] as const;

function parseAddress(text: string): string {
  if (parseIpv4(text) === undefined) throw new InvalidArgumentError('must be an IPv4 address');
  return text;
}

function parsePort(text: string): number {
  const port = Number(text);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) throw new InvalidArgumentError('must be a port number');
  return port;
}

function parseArchitectures(text: string): readonly Architecture[] {
  const named = text.split(',').map((one) => architectures.find((known) => known === one.trim()));
  return named.map((one) => {
    if (one === undefined) throw new InvalidArgumentError('must be amd64, arm64 or amd64,arm64');
    return one;
  });
}
