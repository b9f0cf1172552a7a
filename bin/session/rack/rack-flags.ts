import { type Command, InvalidArgumentError } from 'commander';
import type { Endpoint } from '../../../core/ports.ts';
import { isFingerprint } from '../../../core/values/fingerprint.ts';
import { parseIpv4 } from '../../../core/values/ipv4.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { collect, parseMinutes } from '../parse-options.ts';

/** Where to search for machines in addition to those that network-boot. */
export interface SearchFlags {
  readonly scan?: readonly string[];
  readonly confirmScan?: readonly string[];
  readonly address?: readonly string[];
}

/** The flags of commands that inspect machines. */
export interface CollectFlags extends SearchFlags {
  readonly cached: boolean;
  /** `false` skips saving the inventory, so that no lock is taken and other commands are not blocked. */
  readonly keeps?: false;
  readonly state?: string;
}

/** The flags of the boot server. */
export interface ServeFlags {
  readonly interface?: string;
  readonly discover?: Millis;
  readonly allowInterface?: readonly string[];
  readonly metrics?: Endpoint;
}

export const withSearchOptions = (command: Command): Command =>
  command
    .option('--scan <cidr>', 'scan a subnet for machines (repeatable)', collect)
    .option(
      '--confirm-scan <cidr>',
      'confirm the scan of a public or large subnet by repeating it (repeatable)',
      collect,
    )
    .option('--address <address>', 'probe this address for a machine (repeatable)', collectAddress);

/** `--fingerprint cp-1=…`: the certificate fingerprint shown on each machine's console. */
export interface FingerprintFlags {
  readonly fingerprint?: ReadonlyMap<string, string>;
}

/** Adds the option of commands that apply machine configs or plan to. */
export const withFingerprintOption = (command: Command): Command =>
  command.option(
    '--fingerprint <machine=fingerprint>',
    "certificate fingerprint shown on the machine's console; no config is sent if it differs (repeatable)",
    collectFingerprint,
  );

/** Adds the option of commands that can take a machine down while Kubernetes is down. */
export const withOutageOption = (command: Command): Command =>
  command.option(
    '--without-kubernetes',
    'if the Kubernetes API does not respond, treat it as down and go on without a cordon or drain',
  );

/** Adds the options of commands that inspect machines. */
export const withInventoryOptions = (command: Command): Command =>
  withSearchOptions(command)
    .option('--cached', 'show the cached inventory without contacting machines', false)
    .option('--state <directory>', 'state directory (inventory of discovered machines)');

export const withServeOptions = (command: Command): Command =>
  withBootServerOptions(
    command
      .option('--interface <name>', 'provisioning network interface (default: from the rack file)')
      .option('--discover <minutes>', 'let machines that are not in the rack file boot for this long', parseMinutes),
  );

/** Adds the options of commands that run the boot server. */
export const withBootServerOptions = (command: Command): Command =>
  command
    .option(
      '--allow-interface <name>',
      'serve boots on this interface even if it is wireless or has the default route (repeatable)',
      collect,
    )
    .option('--metrics <address:port>', 'serve Prometheus metrics on this address, e.g. 127.0.0.1:9464', parseEndpoint);

function collectAddress(value: string, values: readonly string[] = []): readonly string[] {
  if (parseIpv4(value) === undefined) throw new InvalidArgumentError('must be an IPv4 address such as 10.0.0.51');
  return collect(value, values);
}

function collectFingerprint(text: string, given: ReadonlyMap<string, string> = new Map()): ReadonlyMap<string, string> {
  const [, machine = '', fingerprint = ''] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (!isFingerprint(fingerprint))
    throw new InvalidArgumentError(
      'must be MACHINE=FINGERPRINT, with the 44 characters shown on the console (ending in =)',
    );
  return new Map([...given, [machine, fingerprint]]);
}

export function parseEndpoint(text: string): Endpoint {
  const [address = '', digits = '', ...rest] = text.split(':');
  const port = Number(digits);
  const isPort = /^\d+$/.test(digits) && port <= 65_535;
  if (parseIpv4(address) === undefined || !isPort || rest.length > 0)
    throw new InvalidArgumentError('must be an IPv4 address and a port such as 127.0.0.1:9464');
  return { address, port };
}
