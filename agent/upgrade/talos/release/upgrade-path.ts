import { defineFault } from '../../../../core/fault.ts';
import { minorOf, newestKnownTalos } from '../../../../core/rack-spec/supported-versions.ts';
import type { ObservedMachine } from '../inspect-machines.ts';
import { minorNumber } from './talos-version.ts';

const pathRefused = defineFault<{ name: string; from: string; to: string; next: string; isAhead: boolean }>(
  'agent/upgrade-path',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, from, to }) => `${name} runs Talos ${from} and cannot be upgraded directly to ${to}`,
    state: () => 'No machine was changed.',
    remedy: ({ next, isAhead }) =>
      `Talos is upgraded one minor version at a time: set talos.version in the rack file to ${next} first${isAhead ? ', or use --through to upgrade through every intermediate version' : ''}.`,
  },
);

/** Throws `agent/upgrade-path` if a minor version is skipped or downgraded. */
export function ensureDirectUpgrade(name: string, from: string, to: string): void {
  const [was, wanted] = [minorNumber(from), minorNumber(to)];
  if (wanted - was === 0 || wanted - was === 1) return;
  const isAhead = wanted > was;
  throw pathRefused({
    name,
    from,
    to,
    isAhead,
    next: isAhead ? `the latest v1.${was + 1}.x` : `a v1.${was}.x release`,
  });
}

const noRelease = defineFault<{ minor: string }>('agent/release-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ minor }) => `The upgrade path goes through Talos ${minor}, and Rackwright knows no release of it`,
  state: () => 'No machine was changed.',
  remedy: ({ minor }) => `Name a release, for example --through ${minor}.3.`,
});

/**
 * Returns the upgrade path that ends at `to`. For each skipped minor it uses the release in `given`, or else the latest
 * known one. Without `--through` (`given` is absent) the path is only `to`. Fault `agent/release-unknown`.
 */
export function upgradePathTo(
  to: string,
  seen: readonly Pick<ObservedMachine, 'observation'>[],
  given: readonly string[] | undefined,
): readonly string[] {
  if (given === undefined) return [to];
  const oldest = Math.min(...seen.map(({ observation }) => minorNumber(observation.version)));
  const between = Math.max(0, minorNumber(to) - oldest - 1);
  const intermediate = Array.from({ length: Number.isFinite(between) ? between : 0 }, (_, at) => {
    const minor = `v1.${oldest + 1 + at}`;
    const release = given.find((one) => minorOf(one) === minor) ?? newestKnownTalos[minor];
    if (release === undefined) throw noRelease({ minor });
    return release;
  });
  return [...intermediate, to];
}

/**
 * Whether a machine needs an upgrade to reach the target: it has an older minor, or the same minor with another patch
 * release or schematic.
 */
export function isBehind(
  { version, image }: Pick<ObservedMachine['observation'], 'version' | 'image'>,
  target: { readonly version: string; readonly schematic?: string },
): boolean {
  if (minorNumber(version) !== minorNumber(target.version)) return minorNumber(version) < minorNumber(target.version);
  return version !== target.version || (target.schematic !== undefined && image?.schematic !== target.schematic);
}
