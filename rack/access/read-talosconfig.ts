import { defineFault, Fault } from '../../core/fault.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import {
  checkTalosKeys,
  loginOf,
  parseEndpoint,
  parseTalosconfig,
  type Talosconfig,
  type TalosLogin,
} from '../../talos/index.ts';

/** Where a command looks for a talosconfig. All paths are absolute. */
export interface TalosconfigChoice {
  /** `--talosconfig`. */
  readonly path?: string | undefined;
  /** `--context`. */
  readonly context?: string | undefined;
  /** The files to search, in order, if there is no `path`. */
  readonly defaults?: readonly string[];
  /** The cluster. Unless a context is named, the one that belongs to it is used. */
  readonly spec?: Pick<RackSpec, 'name' | 'network' | 'machines'>;
}

/** Returns the current content of the chosen talosconfig, or `undefined` if there is none. */
export type ReadTalosconfig = () => Promise<TalosLogin | undefined>;

const talosconfigMissing = defineFault<{ path: string }>('rack/talosconfig-missing', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) => `talosconfig ${path} does not exist`,
  state: () => 'No machine was contacted.',
  remedy: () => 'Check the path in --talosconfig or TALOSCONFIG.',
});

const rereadAfter: Millis = seconds(5);

/** Whether the operator asked for a talosconfig, which is then used even if the cluster secrets exist. */
export const isExplicit = ({ path, context }: TalosconfigChoice): boolean =>
  path !== undefined || context !== undefined;

/**
 * Reads a talosconfig, and again once the result is a few seconds old, because Talos replaces the short-lived one of a
 * pod. The same object is returned while the file is unchanged, so connections are kept. Faults:
 * `rack/talosconfig-missing`, `talos/talosconfig-invalid`, `talos/context-*`, `talos/client-certificate-*`.
 */
export function talosconfigReader(
  choice: TalosconfigChoice,
  { files, clock }: { readonly files: Pick<Files, 'readText'>; readonly clock: Pick<Clock, 'now' | 'monotonic'> },
): ReadTalosconfig {
  let known: TalosLogin | undefined;
  let last: { readonly at: Millis; readonly reading: Promise<TalosLogin | undefined> } | undefined;
  const read = async () => {
    const now = await findLogin(choice, files).catch((thrown: unknown) => {
      // The file may be in the middle of being replaced.
      if (known === undefined) throw thrown;
      return known;
    });
    if (now !== undefined && JSON.stringify(now) !== JSON.stringify(known)) known = now;
    if (known !== undefined) checkTalosKeys(known.keys, clock);
    return known;
  };
  return () => {
    const at = clock.monotonic();
    if (last === undefined || at - last.at >= rereadAfter) last = { at, reading: read() };
    return last.reading;
  };
}

async function findLogin(choice: TalosconfigChoice, files: Pick<Files, 'readText'>): Promise<TalosLogin | undefined> {
  const { path, context, defaults = [], spec } = choice;
  if (path !== undefined) {
    const text = await files.readText(path);
    if (text === undefined) throw talosconfigMissing({ path });
    const config = parseTalosconfig(text);
    return loginOf(config, path, context ?? (spec && contextOf(spec, config)));
  }
  let refusal: Fault | undefined;
  for (const file of defaults) {
    try {
      const text = await files.readText(file);
      if (text === undefined) continue;
      const config = parseTalosconfig(text);
      const name = context ?? (spec && contextOf(spec, config));
      if (name !== undefined || spec === undefined) return loginOf(config, file, name);
    } catch (thrown) {
      if (!(thrown instanceof Fault)) throw thrown;
      refusal ??= thrown;
    }
  }
  // A default file that is unusable may have nothing to do with this cluster.
  if (context === undefined && spec !== undefined) return undefined;
  throw refusal ?? talosconfigMissing({ path: defaults[0] ?? '' });
}

/** Finds the context that names an address of the cluster, preferring the current one, or else has its name. */
function contextOf(spec: NonNullable<TalosconfigChoice['spec']>, { context, contexts }: Talosconfig) {
  const addresses = new Set([parseEndpoint(apiEndpoint(spec)).address, ...spec.machines.map(({ address }) => address)]);
  const matching = contexts
    .filter(({ endpoints, nodes }) => [...endpoints, ...nodes].some((one) => addresses.has(parseEndpoint(one).address)))
    .map(({ name }) => name);
  const named = contexts.find(({ name }) => name === spec.name)?.name;
  const [current, own] = [context, named].map((wanted) => contexts.find(({ name }) => name === wanted));
  // Two sites can use the same node addresses behind different endpoints.
  const isOtherSite =
    current?.keys?.ca !== own?.keys?.ca && !current?.endpoints.some((one) => own?.endpoints.includes(one));
  const preferred = isOtherSite ? [named, context] : [context, named];
  return preferred.find((name) => name !== undefined && matching.includes(name)) ?? matching[0] ?? named;
}
