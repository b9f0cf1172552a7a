import { join } from 'node:path';
import type { BootServerConfig } from './boot-server.ts';
import type { BootMethod, Run } from './firmware-runs.ts';
import { diskBootMessage } from './make-disk.ts';
import { prompt } from './make-uki.ts';
import { powerOn } from './power-on.ts';
import { type Lan, ProvisioningNetwork, serverAddress } from './provisioning-network.ts';
import type { RunningProgram } from './running-program.ts';

export type Outcome =
  /** Linux runs with this command line, and a shell responds to input. */
  | { readonly kind: 'booted'; readonly commandLine: string }
  /** The machine booted from its disk, as instructed. */
  | { readonly kind: 'disk' }
  | { readonly kind: 'failed'; readonly console: string }
  /** The unknown machine sent three requests. */
  | { readonly kind: 'ignored' };

export interface RunResult {
  readonly run: Run;
  readonly mac: string;
  readonly uuid: string;
  readonly outcome: Outcome;
  /** The machine's console output. */
  readonly console: string;
  /** The boot server's JSON output lines. */
  readonly lines: readonly Readonly<Record<string, unknown>>[];
}

export interface FirmwareAssets {
  readonly directory: string;
  readonly ukis: BootServerConfig['ukis'];
  /** The signed amd64 UKI. */
  readonly signed: string;
  readonly loaders: BootServerConfig['loaders'];
  /** QEMU arguments that attach a disk, by firmware type. */
  readonly disks: { readonly bios: readonly string[]; readonly efi: readonly string[] };
}

/** Boots one machine in an isolated network and returns the outcome. */
export async function runFirmware(run: Run, index: number, assets: FirmwareAssets): Promise<RunResult> {
  const number = (index + 1).toString(16).padStart(2, '0');
  const { way, lan, isUnknownMachine } = run;
  const machine = {
    mac: way.ownMac ?? `52:54:00:98:00:${number}`,
    uuid: `11223344-5566-7788-99aa-bbccddeeff${number}`,
  };
  const { directory, ukis, signed, loaders, disks } = assets;
  const { firmware, intent = { kind: 'boot' }, isSigned = false, addressesTo } = way;
  const network = new ProvisioningNetwork(`rackwright-${process.pid}-${index}`);
  try {
    await network.open();
    await network.startDhcpServer(lan);
    const config: BootServerConfig = {
      serverAddress,
      ukis: isSigned ? { ...ukis, amd64: signed } : ukis,
      loaders,
      machines: isUnknownMachine ? [] : [machine.mac],
      intent,
      ...(addressesTo === undefined
        ? {}
        : { addresses: { to: addressesTo, path: join(directory, `leases-${number}.jsonl`) } }),
      hidesIpxe: way.hidesIpxe === true,
      hidesDiscoveryControl: way.requestsTwice === true,
    };
    const program = join(import.meta.dirname, 'boot-server.ts');
    const server = network.start(process.execPath, [program, JSON.stringify(config)]);
    await server.until('the boot server listens', (printed) => printed.includes('boot.listening') || undefined);
    const disk = intent.kind === 'local-disk' ? disks[firmware === 'seabios' ? 'bios' : 'efi'] : [];
    const console = await powerOn(network, directory, { ...machine, firmware, disk });
    const outcome = isUnknownMachine ? await ignored(server) : await waitForOutcome(console, way, lan);
    return { run, ...machine, outcome, console: console.printed, lines: linesOf(server) };
  } finally {
    await network.close();
  }
}

async function waitForOutcome(
  console: RunningProgram,
  { fails, failureWords }: BootMethod,
  lan: Lan,
): Promise<Outcome> {
  const failure = fails?.[lan];
  const end = await console.until('a Linux prompt', (printed) => {
    if (printed.includes(prompt)) return 'prompt';
    if (printed.includes(diskBootMessage)) return 'disk';
    return failure === undefined ? undefined : failure.exec(printed)?.[0];
  });
  if (end === 'disk') return { kind: 'disk' };
  if (end !== 'prompt') return { kind: 'failed', console: failureWords ?? end };
  console.type('echo answer-$((6*7))\n');
  await console.until('the answer', (printed) => printed.includes('answer-42') || undefined);
  const commandLine = /COMMAND-LINE=(.*)=\r?\n/.exec(console.printed)?.[1] ?? '';
  return commandLine.includes(diskBootMessage.replaceAll(' ', '-'))
    ? { kind: 'disk' }
    : { kind: 'booted', commandLine };
}

async function ignored(server: RunningProgram): Promise<Outcome> {
  const questions = () => linesOf(server).filter((line) => line['kind'] === 'boot').length;
  await server.until('the firmware asks for the third time', () => questions() >= 3 || undefined);
  return { kind: 'ignored' };
}

function linesOf(program: RunningProgram): Record<string, unknown>[] {
  const completeLines = program.printed.split('\n').slice(0, -1);
  return completeLines
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line) as Record<string, unknown>);
}
