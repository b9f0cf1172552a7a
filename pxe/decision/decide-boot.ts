import {
  type BootFile,
  bootFilesFor,
  type DiskScript,
  missingBootFile,
  type Transport,
  type Ukis,
} from './boot-file.ts';
import type { Architecture } from './client-architecture.ts';
import { architectureNames } from './client-architecture.ts';
import type { BootClient } from './identify-client.ts';

/** The boot method to use when the firmware supports several. */
export type BootMethod = 'uefi-http' | 'uefi-tftp' | 'ipxe';

/** How an installed machine is directed to its disk: by an iPXE command, or by an offer of a missing file. */
export type DiskBootMethod = DiskScript | 'not-found';

/** What should happen to a machine that powers on. `machine` is its name in the rack file. */
export type BootIntent =
  | {
      readonly kind: 'boot';
      /** Absent for an unknown machine that was admitted. */
      readonly machine?: string;
      readonly through?: BootMethod;
      /** The config that Talos starts with in maintenance mode. Only for machines that boot through iPXE. */
      readonly config?: string;
    }
  /** No offer is sent unless `through` is set. */
  | { readonly kind: 'local-disk'; readonly machine: string; readonly through?: DiskBootMethod }
  /** `isUnknownMachine`: held only because it is not in the rack file. */
  | { readonly kind: 'hold'; readonly machine?: string; readonly reason: string; readonly isUnknownMachine?: true };

/** The boot files that are available. */
export interface AvailableBootFiles {
  readonly ukis: Ukis;
  /** Architectures whose UKI has the kernel and initrd sections that iPXE needs. */
  readonly kernels?: readonly Architecture[];
  /** Names of the iPXE binaries that were found. */
  readonly loaders?: readonly string[];
  /** Such as `http://10.0.0.2:8080`, without a trailing slash. The host is an IP address, as firmware may lack DNS. */
  readonly httpOrigin: string;
}

export type BootDecision =
  | { readonly kind: 'uki-http'; readonly machine?: string; readonly file: BootFile; readonly url: string }
  | { readonly kind: 'uki-tftp'; readonly machine?: string; readonly file: BootFile }
  /** The client is iPXE and gets a script with kernel, initrd and command line. */
  | { readonly kind: 'ipxe-script'; readonly machine?: string; readonly file: BootFile; readonly url: string }
  /** The client gets iPXE, which then sends its own request. Served over HTTP if there is a `url`, otherwise TFTP. */
  | { readonly kind: 'network-loader'; readonly machine?: string; readonly file: BootFile; readonly url?: string }
  /** No offer, so the firmware falls through to the disk; or an offer (`advertised`) that gets it there sooner. */
  | {
      readonly kind: 'local-disk';
      readonly machine: string;
      readonly advertised?: Advertisement & { readonly file?: BootFile };
    }
  /** No offer; the machine needs the operator's attention. */
  | { readonly kind: 'hold'; readonly machine?: string; readonly reason: string };

/** Decides what a machine boots. It is pure, so DHCP, TFTP and HTTP can call it for each packet and agree. */
export function decideBoot(client: BootClient, intent: BootIntent, offers: AvailableBootFiles): BootDecision {
  if (intent.kind === 'hold') {
    const { machine, reason } = intent;
    return { kind: 'hold', ...named(machine), reason };
  }
  if (intent.kind === 'local-disk') return decideDiskBoot(client, intent, offers);
  const who = named(intent.machine);
  const hold = (reason: string): BootDecision => ({ kind: 'hold', ...who, reason });
  const rows = bootFilesFor(client).filter(({ source }) => source !== undefined);
  if (rows.length === 0) return hold(`there is no boot file for ${namesOf(client)}${uefiHint(client, ': ')}`);
  const file = chooseRow(rows, intent.through);
  if (file === undefined)
    return hold(`boot.through is ${intent.through ?? 'auto'}, but the request came from ${describeClient(client)}`);
  const { source = 'amd64' } = file;
  if (offers.ukis[source] === undefined) return hold(`boot.uki.${source} is not set in the rack file`);
  const url = `${offers.httpOrigin}/${file.name}`;
  if (file.kind === 'uki') {
    return file.transport === 'http' ? { kind: 'uki-http', ...who, file, url } : { kind: 'uki-tftp', ...who, file };
  }
  if (!offers.kernels?.includes(source)) {
    return hold(`the UKI for ${source} has no kernel and initrd sections for iPXE`);
  }
  if (file.kind === 'ipxe-script') return { kind: 'ipxe-script', ...who, file, url };
  if (!offers.loaders?.includes(file.name)) {
    return hold(
      `${namesOf(client)} needs iPXE (${file.name}), which was not found: install the Debian package ipxe${uefiHint(client, ', or ')}`,
    );
  }
  return { kind: 'network-loader', ...who, file, ...(file.transport === 'http' ? { url } : {}) };
}

/** Picks the row for the configured method. By default prefers the iPXE script, then the UKI, then the iPXE binary. */
function chooseRow(rows: readonly BootFile[], through: BootMethod | undefined): BootFile | undefined {
  const first = (...kinds: readonly string[]) => rows.find(({ kind }) => kinds.includes(kind));
  switch (through) {
    case undefined:
      return first('ipxe-script') ?? first('uki') ?? rows[0];
    case 'ipxe':
      return first('ipxe-script', 'network-loader');
    case 'uefi-http':
      return rows.find(({ kind, transport }) => kind === 'uki' && transport === 'http');
    case 'uefi-tftp':
      return rows.find(({ kind, transport }) => kind === 'uki' && transport === 'tftp');
  }
}

/** Directs a machine to its disk. Sends no offer if a required iPXE is missing or the client's transport is unknown. */
function decideDiskBoot(
  client: BootClient,
  { machine, through }: Extract<BootIntent, { kind: 'local-disk' }>,
  { httpOrigin, loaders = [] }: AvailableBootFiles,
): BootDecision {
  const decision = { kind: 'local-disk', machine } as const;
  const transport = transportOf(client);
  if (through === undefined || transport === undefined) return decision;
  const vendorClass = transport === 'http' && client.firmware !== 'ipxe' ? 'HTTPClient' : 'PXEClient';
  const offer = (name: string, file?: BootFile): BootDecision => ({
    ...decision,
    advertised: {
      bootFile: transport === 'http' ? `${httpOrigin}/${name}` : name,
      vendorClass,
      ...(file === undefined ? {} : { file }),
    },
  });
  if (through === 'not-found') return offer(missingBootFile);
  const rows = bootFilesFor(client);
  const file = rows.find(({ kind, name }) => kind === through || (kind === 'network-loader' && loaders.includes(name)));
  return file === undefined ? decision : offer(file.name, file);
}

/**
 * The transport that a client downloads with. For U-Boot only the architecture type shows it; without a row it is
 * unknown.
 */
function transportOf(client: BootClient): Transport | undefined {
  switch (client.firmware) {
    case 'uefi-http':
    case 'bios-http':
    case 'ipxe':
      return 'http';
    case 'uefi-pxe':
    case 'bios-pxe':
      return 'tftp';
    default:
      return bootFilesFor(client)[0]?.transport;
  }
}

/** Whether a decision allows downloading this file: the offered file, or one that the offered script refers to. */
export function allowsFile(decision: BootDecision, file: BootFile): boolean {
  if (decision.kind === 'hold') return false;
  if (decision.kind === 'local-disk') return decision.advertised?.file === file;
  if (decision.file === file) return true;
  const isPart = file.kind === 'linux' || file.kind === 'initrd';
  return decision.kind === 'ipxe-script' && isPart && file.source === decision.file.source;
}

/** The content of an offer: the boot file name or URL, and the vendor class (option 60). */
export interface Advertisement {
  readonly bootFile: string;
  readonly vendorClass: 'PXEClient' | 'HTTPClient';
}

/** Returns the offer for a decision, or `undefined` if none is sent. iPXE accepts a URL only from a PXEClient offer. */
export function advertisementOf(decision: BootDecision): Advertisement | undefined {
  switch (decision.kind) {
    case 'uki-http':
      return { bootFile: decision.url, vendorClass: 'HTTPClient' };
    case 'uki-tftp':
      return { bootFile: decision.file.name, vendorClass: 'PXEClient' };
    case 'ipxe-script':
      return { bootFile: decision.url, vendorClass: 'PXEClient' };
    case 'network-loader':
      return decision.url === undefined
        ? { bootFile: decision.file.name, vendorClass: 'PXEClient' }
        : { bootFile: decision.url, vendorClass: 'HTTPClient' };
    case 'local-disk':
      return decision.advertised;
    case 'hold':
      return undefined;
  }
}

/** The offered URL or file name, for display; `undefined` if nothing is offered. */
export function offeredBy(decision: BootDecision): string | undefined {
  const bootFile = advertisementOf(decision)?.bootFile;
  return bootFile === undefined || bootFile.startsWith('http://') ? bootFile : `tftp:${bootFile}`;
}

/** Lets an unknown machine boot while discovery is open. Machines held for any other reason stay held. */
export function admitUnknownMachines(intent: BootIntent, isOpen: boolean): BootIntent {
  return isOpen && intent.kind === 'hold' && intent.isUnknownMachine ? { kind: 'boot' } : intent;
}

const named = (machine: string | undefined) => (machine === undefined ? {} : { machine });

const namesOf = ({ architectures }: BootClient) => architectureNames(architectures);

const describeClient = (client: BootClient) => (client.firmware === 'ipxe' ? 'iPXE' : namesOf(client));

const uefiHint = ({ firmware }: BootClient, after: string) =>
  firmware === 'bios-pxe' || firmware === 'bios-http' ? `${after}set the machine to UEFI boot` : '';
