import type { ReadableFile } from '../../core/ports.ts';
import type { Architecture } from '../decision/client-architecture.ts';
import { assetUnusable } from './asset-faults.ts';
import { readUki, type Uki } from './read-uki.ts';

/**
 * Reads a UKI and validates that it is a complete Talos image of the requested version and architecture. Fault
 * `pxe/asset-unusable`.
 */
export async function checkUki(
  file: ReadableFile,
  { asset, version, architecture }: { asset: string; version: string; architecture: Architecture },
): Promise<Uki> {
  const unusable = (why: string) => assetUnusable({ asset, why });
  if (file.sizeBytes === 0) throw unusable('it is empty');
  const uki = await readUki(file);
  if (uki === undefined) throw unusable('it is not an EFI executable');
  const { ID: id, VERSION_ID: found } = uki.osRelease;
  if (uki.linux === undefined || uki.initrd === undefined)
    throw unusable('it is truncated or has no kernel and initrd (.linux, .initrd)');
  if (uki.commandLine === undefined) throw unusable('it has no kernel command line (.cmdline)');
  if (uki.architecture !== architecture) throw unusable(`it is for ${uki.architecture}, not for ${architecture}`);
  if (id !== 'talos') throw unusable(`it contains ${id ?? 'an unknown OS'}, not Talos (.osrel)`);
  if (found !== version) throw unusable(`it is Talos ${found ?? 'without a version'}, not ${version} (.osrel)`);
  return uki;
}
