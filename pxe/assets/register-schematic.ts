import type { OpenHttp } from '../../core/ports.ts';
import { assetRefused, schematicMismatch } from './asset-faults.ts';
import { readErrorText } from './download.ts';

/**
 * Registers a schematic with a factory, which is required before it builds images for it, and checks that the returned
 * ID matches the computed one. Faults: `pxe/schematic-differs`, `pxe/asset-refused`, `platform/http-unanswered`.
 */
export async function registerSchematic(
  { factory, id, text }: { factory: string; id: string; text: string },
  openHttp: OpenHttp,
  signal: AbortSignal,
): Promise<void> {
  const url = `${factory.replace(/\/+$/, '')}/schematics`;
  const headers = { 'content-type': 'application/yaml' };
  const answer = await openHttp({ method: 'POST', url, headers, body: text }, signal);
  const body = await readErrorText(answer);
  if (answer.status !== 200 && answer.status !== 201) throw assetRefused({ url, status: answer.status, text: body });
  const given = /"id"\s*:\s*"([0-9a-f]{64})"/.exec(body)?.[1];
  if (given !== id) throw schematicMismatch({ factory, wanted: id, given: given ?? 'nothing' });
}
