import { describe, expect, it } from 'vitest';
import { installerReference, parseInstallerReference } from './installer-reference.ts';
import { schematicId } from './schematic-id.ts';

const schematic = schematicId({});
const request = { factory: 'factory.talos.dev', schematic, version: 'v1.13.9', secureBoot: false };

describe('installerReference', () => {
  it('uses metal-installer, or the generic installer before Talos 1.10', () => {
    expect(installerReference(request)).toBe(`factory.talos.dev/metal-installer/${schematic}:v1.13.9`);
    expect(installerReference({ ...request, version: '1.9.5' })).toBe(
      `factory.talos.dev/installer/${schematic}:v1.9.5`,
    );
    expect(installerReference({ ...request, factory: 'mirror:5000/f', version: 'v1.10.0-beta.0' })).toBe(
      `mirror:5000/f/metal-installer/${schematic}:v1.10.0-beta.0`,
    );
  });

  it('has a Secure Boot variant', () => {
    const reference = installerReference({ ...request, secureBoot: true });
    expect(reference).toBe(`factory.talos.dev/metal-installer-secureboot/${schematic}:v1.13.9`);
    expect(parseInstallerReference(reference)).toEqual({ schematic, version: 'v1.13.9', secureBoot: true });
  });

  it('parses both forms and no other image', () => {
    for (const version of ['v1.9.5', 'v1.14.0-rc.1']) {
      const read = parseInstallerReference(installerReference({ ...request, version }));
      expect(read).toEqual({ schematic, version, secureBoot: false });
    }
    expect(parseInstallerReference('ghcr.io/siderolabs/installer:v1.13.9')).toBeUndefined();
    expect(parseInstallerReference(`factory.talos.dev/metal-installer/${schematic}:latest`)).toBeUndefined();
  });
});
