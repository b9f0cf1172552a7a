import { minorOf } from '../supported-versions.ts';

/** The official Talos installer image, without extensions. */
export const plainInstaller = 'ghcr.io/siderolabs/installer';
/**
 * The image was discontinued after 1.13 (Talos 1.14.0 release notes). Later installers come only from an Image Factory.
 */
const minorsWithPlainInstaller: readonly string[] = ['v1.11', 'v1.12', 'v1.13'];

export const isPlainInstallerPublished = (talosVersion: string): boolean =>
  minorsWithPlainInstaller.includes(minorOf(talosVersion));

interface InstallerChoice {
  readonly version: string;
  readonly installer?: string | undefined;
  readonly schematic?: unknown;
}

/** Whether the installer comes from an Image Factory, because a schematic is set or no plain installer is published. */
export const isFactoryInstaller = ({ version, installer, schematic }: InstallerChoice): boolean =>
  schematic !== undefined || (installer === undefined && !isPlainInstallerPublished(version));

/** Returns `talos.factory` as it appears in image references: without the scheme that it may have for downloads. */
export const factoryHost = (factory: string): string => factory.replace(/^https?:\/\//, '').replace(/\/+$/, '');
