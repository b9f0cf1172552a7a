import { isMap, isScalar } from 'yaml';
import type { SourceLocation } from '../../../core/fault.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { diffConfigs } from '../../diff/diff-configs.ts';
import { nodeAt, pairOf, titleOf } from '../../document/config-document.ts';
import { parseDocuments } from '../../document/parse-documents.ts';
import { contractOf, type TalosContract } from '../../document/talos-contract.ts';
import { type ConfigPatch, type PatchLayers, tryPatches } from '../../patch/apply-patches.ts';
import { validateConfig } from '../../validate/validate-config.ts';
import { placeholderRequest } from '../placeholder-request.ts';
import { renderUnpatchedConfig } from '../render-machine-config.ts';
import { patchLayersOf } from './config-patches.ts';
import { managedSettingOf } from './managed-fields.ts';

/** A rejected rack file patch, with the location and the problem. */
export interface RefusedPatch {
  readonly layer: keyof PatchLayers;
  /** Index in its layer. */
  readonly index: number;
  readonly path: string;
  /** 1-based line in the patch text. */
  readonly line?: number;
  readonly message: string;
}

/**
 * Validates a machine's patches without needing the machine. Rejects a patch that Talos would reject, one that produces
 * an invalid config, and one that changes a field managed by the rack file. Never quotes a value.
 */
export function checkPatches(spec: RackSpec, machine: MachineSpec): readonly RefusedPatch[] {
  const minor = contractOf(spec.talos.version);
  let config = renderUnpatchedConfig(placeholderRequest(spec, machine));
  const faults = problemsOf(config, minor);
  const refused: RefusedPatch[] = [];
  const layers = patchLayersOf(spec, machine);
  for (const layer of ['all', 'role', 'class', 'machine'] as const) {
    for (const [index, patch] of layers[layer].entries()) {
      const { patched, problems } = tryPatches(config, { [layer]: [patch] }, minor);
      const refuse = (place: Pick<SourceLocation, 'path' | 'line'>, message: string) => {
        const { path, line } = place;
        refused.push({ layer, index, path, ...(line === undefined ? {} : { line }), message });
      };
      for (const { place, message } of problems) refuse(place, message);
      if (problems.length > 0) continue;
      const changes = diffConfigs(config, patched, { minor, random: noRandom });
      const managed = changes.flatMap((change) => {
        const what = managedSettingOf(change);
        return what === undefined ? [] : [{ ...change, what }];
      });
      for (const [at, { document, path, what }] of managed.entries()) {
        // Report each managed setting once.
        if (managed.findIndex((one) => one.what === what) !== at) continue;
        refuse(placeIn(patch, document, path), `${document}: a patch must not change ${what}`);
      }
      if (managed.length > 0) continue;
      const before = new Set(faults.map(keyOf));
      for (const { document, path, message } of problemsOf(patched, minor)) {
        if (before.has(keyOf({ document, path, message }))) continue;
        refuse(placeIn(patch, document, path), `${document}: ${message}`);
      }
      config = patched;
    }
  }
  return refused;
}

const problemsOf = (config: string, minor: TalosContract) => validateConfig(config, { minor });

const keyOf = ({ document, path, message }: { document: string; path: string; message: string }) =>
  JSON.stringify([document, path, message]);

/** Only the paths of the differences are used, so secret fingerprints need no random key. */
const noRandom = { bytes: (count: number) => new Uint8Array(count) };

/** Finds the line of the patch that sets a config path, or its nearest ancestor. */
function placeIn({ text }: ConfigPatch, document: string, path: string): { path: string; line?: number } {
  const found = parseDocuments(text).documents.find((one) => titleOf(one) === document);
  if (found === undefined) return { path };
  const keys = path.replaceAll(/\[\d+\]/g, '').split('.');
  for (let count = keys.length; count > 0; count -= 1) {
    const above = count === 1 ? found.root : nodeAt(found.root, ...keys.slice(0, count - 1));
    // Use the key's line, since a mapping value starts on the next one.
    const key = isMap(above) ? pairOf(above, keys[count - 1] ?? '')?.key : undefined;
    const line = isScalar(key) ? found.lineOf(key) : undefined;
    if (line !== undefined) return { path, line };
  }
  const line = found.lineOf(found.root);
  return { path, ...(line === undefined ? {} : { line }) };
}
