import { Fault } from '../../core/fault.ts';
import { resourceKinds as kinds } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';

/** A machine's A/B boot entries, by name, such as `Talos-v1.13.9.efi`. */
export interface BootEntries {
  /** The running entry. Absent before Talos 1.11 and without UEFI. */
  readonly booted?: string;
  /** The entry that the bootloader will boot next. Absent without UEFI, where it cannot be read. */
  readonly next?: string;
  /** The fallback entry (META key 6). Talos keeps it until the new version has been running and ready once. */
  readonly fallback?: string;
}

/**
 * systemd-boot's `LoaderEntryDefault` variable, the only visible change between an upgrade's install and its reboot.
 */
const nextEntryPath = '/sys/firmware/efi/efivars/LoaderEntryDefault-4a67b082-0a4c-41cf-b6c7-440b29bb8c4f';
/** META key of the fallback entry. */
export const fallbackKey = 6;
const upgradeKey = `0x0${fallbackKey}`;

/** Reads the boot entries. Needs credentials. Throws the faults in talos-faults.ts. */
export async function readBootEntries(
  client: Pick<TalosClient, 'cosiList' | 'readFile' | 'version'>,
  options: CallOptions = {},
): Promise<BootEntries> {
  const [booted, meta, next] = await Promise.all([
    listPresent(client, kinds.bootedEntries, options),
    listPresent(client, kinds.metaKeys, options),
    readNext(client, options),
  ]);
  const running = await correctBooted(client, { booted: booted?.[0]?.spec.bootedEntry, next }, options);
  const fallback = meta?.find(({ id }) => id === upgradeKey)?.spec.value;
  return {
    ...(running === undefined || running === '' ? {} : { booted: running }),
    ...(next === undefined ? {} : { next }),
    ...(fallback === undefined ? {} : { fallback }),
  };
}

/**
 * Talos derives the booted entry from EFI variables, which can be stale after a kexec. If it is not of the running
 * version and the default entry is, the default entry is what runs.
 */
async function correctBooted(
  client: Pick<TalosClient, 'version'>,
  { booted, next }: { readonly booted: string | undefined; readonly next: string | undefined },
  options: CallOptions,
): Promise<string | undefined> {
  if (booted === undefined || booted === '' || next === undefined || versionOf(booted) === versionOf(next))
    return booted;
  return versionOf(next) === (await client.version(options)).tag.toLowerCase() ? next : booted;
}

/** `v1.13.9` for `Talos-v1.13.9.efi` and `Talos-v1.13.9~1.efi`. */
const versionOf = (entry: string): string => entry.toLowerCase().replaceAll(/^talos-|(~\d+)?\.efi$/g, '');

async function readNext(client: Pick<TalosClient, 'readFile'>, options: CallOptions): Promise<string | undefined> {
  try {
    return decodeEfiText(Buffer.concat(await Array.fromAsync(client.readFile(nextEntryPath, options))));
  } catch (thrown) {
    if (thrown instanceof Fault && thrown.code === 'talos/not-found') return undefined;
    throw thrown;
  }
}

/** Decodes four attribute bytes followed by NUL-terminated UTF-16 (Linux efivarfs; UEFI 2.10 section 8.2). */
export const decodeEfiText = (variable: Uint8Array): string =>
  Buffer.from(variable.subarray(4)).toString('utf16le').replace(/\0.*$/s, '');

/** Whether the machine shows which entry it runs and which is the default. One that boots with GRUB shows neither. */
export const hasBootEntries = (entries: BootEntries): entries is BootEntries & { booted: string; next: string } =>
  entries.booted !== undefined && entries.next !== undefined;

/** Whether the next boot entry differs from the running one. Ignores case, which firmware may change. */
export const nextBootEntryDiffers = ({ booted, next }: BootEntries): boolean =>
  booted !== undefined && next !== undefined && booted.toLowerCase() !== next.toLowerCase();
