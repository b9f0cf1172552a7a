import { resolve } from 'node:path';
import { defineFault } from '../../core/fault.ts';
import type { Clock, OpenHttp } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { allTalosOf } from '../../core/rack-spec/talos-of.ts';
import { type AssetCache, type CachePorts, emptySchematic, pullAssets, registerSchematic } from '../../pxe/index.ts';
import { rackAssets } from './rack-assets.ts';

export const certificateMissing = defineFault<{ path: string }>('bin/certificate-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `Certificate ${path} not found`,
  state: () => 'Nothing was downloaded.',
  remedy: () => 'Download it from FACTORY/secureboot/signing-cert.pem, verify it, and commit it next to the rack file.',
});

/**
 * Registers every schematic of a rack with the Image Factory, which builds no installer or UKI for one that it does not
 * know. With `boot.assets`, it then downloads and pins the UKIs. Faults: `bin/certificate-missing`, those of `pullAssets`.
 */
export async function fetchBootAssets(
  { spec, directory, cache }: { readonly spec: RackSpec; readonly directory: string; readonly cache: AssetCache },
  ports: CachePorts & { readonly openHttp: OpenHttp; readonly clock: Pick<Clock, 'sleep'> },
  signal: AbortSignal,
): Promise<void> {
  for (const { talos } of allTalosOf(spec)) {
    const { site, schematicText: text } = rackAssets({ spec: { ...spec, talos }, directory, cache });
    if (text !== undefined && site.schematic !== emptySchematic)
      await registerSchematic({ factory: site.factory, id: site.schematic, text }, ports.openHttp, signal);
  }
  if (spec.boot.assets === undefined) return;
  const path = spec.boot.assets.certificate && resolve(directory, spec.boot.assets.certificate);
  const certificate = path && (await ports.files.readText(path));
  if (path && certificate === undefined) throw certificateMissing({ path });
  await pullAssets(rackAssets({ spec, directory, cache, certificate }).site, { ...ports, signal });
}
