import { resolve } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { defineFault } from '../../../core/fault.ts';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import type { Starter } from '../../../rack/index.ts';
import type { World } from '../world.ts';

const rackFileExists = defineFault<{ path: string }>('bin/rack-file-there', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `File ${path} already exists`,
  state: () => 'The file was not changed.',
  remedy: () => 'Choose another file name. Existing files are never overwritten.',
});

/** The flags that seed a new rack file. */
export interface StarterFlags {
  readonly name: string;
  readonly talos: string;
  readonly kubernetes: string;
  readonly vip?: string;
  readonly flux?: string;
}

/**
 * Adds the options of commands that write a starter rack file. Scripts may rely on the default Kubernetes version, so
 * only the interactive wizard has a newer one.
 */
export const withStarterOptions = (command: Command, kubernetes = 'v1.34.1'): Command =>
  command
    .argument('[rack-file]', 'rack file to create; never overwritten', 'rack.yaml')
    .option('--name <name>', 'cluster name', 'rack-1')
    .option('--talos <version>', 'Talos version', 'v1.13.9')
    .option('--kubernetes <version>', 'Kubernetes version', kubernetes)
    .option('--vip <address>', "control plane VIP: an unused address in the machines' subnet", parseAddress)
    .option('--flux <url>', 'Flux source for the remaining layers: a git URL or oci://…');

/** Resolves the path of a new rack file. Throws `bin/rack-file-there` if it exists. */
export async function newRackFile(path: string, { files, workingDirectory }: World): Promise<string> {
  const file = resolve(workingDirectory, path);
  if ((await files.mode(file)) !== undefined) throw rackFileExists({ path });
  return file;
}

export const starterOf = ({ name, talos, kubernetes, vip, flux }: StarterFlags): Omit<Starter, 'machines'> => ({
  name,
  talosVersion: talos,
  kubernetesVersion: kubernetes,
  ...(vip === undefined ? {} : { vip }),
  ...(flux === undefined ? {} : { fluxUrl: flux }),
});

function parseAddress(text: string): string {
  if (parseIpv4(text) === undefined) throw new InvalidArgumentError('must be an IPv4 address such as 10.0.0.10');
  return text;
}

export const defaultUki = 'metal-amd64-uki.efi';
