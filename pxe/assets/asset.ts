import type { Architecture } from '../decision/client-architecture.ts';

/** One file from the Image Factory. */
export interface Asset {
  readonly kind: 'uki' | 'command-line' | 'iso';
  readonly architecture: Architecture;
  /** Its path in any factory and its key in the lock file: `SCHEMATIC/VERSION/NAME`. */
  readonly key: string;
}

/** Selects the boot assets of a rack. */
export interface AssetSelection {
  /** SHA-256 of the schematic, lower-case hex. */
  readonly schematic: string;
  /** Talos version, with the leading `v`. */
  readonly version: string;
  readonly architectures: readonly Architecture[];
  /** Whether to use the image signed for Secure Boot. */
  readonly secureBoot: boolean;
  /** The architectures that also need the ISO, for virtual media. */
  readonly isoArchitectures?: readonly Architecture[];
}

/** Lists the assets for each architecture: the UKI, this version's kernel command line as a text file, and any ISO. */
export function assetsOf(selection: AssetSelection): readonly Asset[] {
  const { schematic, version, architectures, secureBoot, isoArchitectures = [] } = selection;
  const suffix = secureBoot ? '-secureboot' : '';
  return architectures.flatMap((architecture): Asset[] => [
    { kind: 'uki', architecture, key: `${schematic}/${version}/metal-${architecture}${suffix}-uki.efi` },
    { kind: 'command-line', architecture, key: `${schematic}/${version}/cmdline-metal-${architecture}${suffix}` },
    ...(isoArchitectures.includes(architecture)
      ? [{ kind: 'iso' as const, architecture, key: `${schematic}/${version}/metal-${architecture}${suffix}.iso` }]
      : []),
  ]);
}

/** ID of the default schematic (no customization), which every factory knows. */
export const emptySchematic = '376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba';

export const publicFactory = 'https://factory.talos.dev';

export const assetUrl = (factory: string, key: string): string => `${factory.replace(/\/+$/, '')}/image/${key}`;
