import { dig } from '../../cluster/index.ts';
import { caOf } from '../../core/rack-spec/keys/host-access.ts';
import { mapPatches } from '../../core/rack-spec/map-patches.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isAgeEncrypted } from './age-file.ts';
import { isSopsEncrypted } from './sops.ts';

type Values = Record<string, unknown>;

/**
 * Converts a rack file into the `spec` of its Rack resource, which must load without the files around it. Patches
 * become inline text and CA files go into `files`. Variables stay unexpanded, so the result has no more secrets than the
 * files in git. `values` is the rack file as written, and `loaded` has the contents of its files.
 */
export function desiredStateOf(
  values: unknown,
  loaded: RackSpec,
): { readonly desiredState: Values; readonly problems: readonly { path: readonly PropertyKey[]; message: string }[] } {
  const { apiVersion: _, kind: __, variablesFile: ___, ...state } = JSON.parse(JSON.stringify(values)) as Values;
  const problems: { path: readonly PropertyKey[]; message: string }[] = [];
  const isManaging = loaded.clusterAgent?.level === 'manage';
  mapPatches(loaded, (patch, path) => {
    const list = dig(state, ...path.slice(0, -1).map(String));
    if (!Array.isArray(list)) return patch;
    // At level watch the agent reads no machine config.
    if (isManaging) list[Number(path.at(-1))] = { inline: patch.inline };
    else list.length = 0;
    if (
      isManaging &&
      typeof patch.inline === 'string' &&
      (isSopsEncrypted(patch.inline) || isAgeEncrypted(patch.inline))
    )
      problems.push({
        path,
        message: 'is encrypted with sops or age, which the cluster agent cannot decrypt; allowed: ${NAME} variables',
      });
    return patch;
  });
  // Only Flux uses these, and the agent has its own credentials.
  const without = (key: string, ...names: string[]) => {
    for (const name of names) Reflect.deleteProperty(state[key] ?? {}, name);
  };
  without('platform', 'values', 'pins');
  without('secrets', 'file');
  const files = [loaded.egress, ...Object.values(loaded.registries?.hosts ?? {})].flatMap((access) =>
    access?.caFile === undefined ? [] : [[access.caFile, caOf(access) ?? ''] as const],
  );
  return { desiredState: files.length === 0 ? state : { ...state, files: Object.fromEntries(files) }, problems };
}

/** The reverse of `desiredStateOf`: the text of a rack file, and the files that it refers to. */
export function rackFileFrom({ files = {}, ...state }: Readonly<Values>): {
  readonly text: string;
  readonly files: Readonly<Record<string, string>>;
} {
  const text = JSON.stringify({ apiVersion: 'rackwright.dev/v1alpha1', kind: 'Rack', ...state }, undefined, 1);
  return { text, files: files as Record<string, string> };
}
