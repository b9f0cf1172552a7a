export interface FactoryInstaller {
  /** Host, with optional port and path, of the Image Factory or of a registry that mirrors it. */
  readonly factory: string;
  readonly schematic: string;
  /** Talos version, with or without the leading v. */
  readonly version: string;
  readonly secureBoot: boolean;
}

/**
 * Returns the installer image for a schematic. Talos 1.10 and later have one installer per platform, and older versions
 * a single one; for bare metal they are equivalent.
 */
export function installerReference({ factory, schematic, version, secureBoot }: FactoryInstaller): string {
  const release = version.replace(/^v/, '');
  const [major = 0, minor = 0] = release.split('.').map(Number);
  const name = major > 1 || minor >= 10 ? 'metal-installer' : 'installer';
  return `${factory}/${name}${secureBoot ? '-secureboot' : ''}/${schematic}:v${release}`;
}

export interface InstallerParts {
  readonly schematic: string;
  readonly version: string;
  readonly secureBoot: boolean;
}

/** Parses an Image Factory installer reference in either form. Returns `undefined` for any other image. */
export function parseInstallerReference(reference: string): InstallerParts | undefined {
  const found = /\/(?:metal-)?installer(-secureboot)?\/([0-9a-f]{64}):(v\d+\.\d+\.\d+[\w.-]*)$/.exec(reference);
  const [, secureBoot, schematic, version] = found ?? [];
  if (schematic === undefined || version === undefined) return undefined;
  return { schematic, version, secureBoot: secureBoot !== undefined };
}
