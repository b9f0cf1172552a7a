import { defineFault } from '../../../../core/fault.ts';
import { minorOf, newestKnownTalos } from '../../../../core/rack-spec/supported-versions.ts';
import type { SeenMachine } from '../look-at-systems.ts';
import { minorNumber } from './talos-age.ts';

const pathRefused = defineFault<{ name: string; from: string; to: string; next: string; isAhead: boolean }>(
  'agent/upgrade-path',
  {
    kind: 'operator',
    exitCode: 3,
    title: ({ name, from, to }) => `${name} runs Talos ${from}, and ${to} is not one step from there`,
    state: () => 'Nothing was changed on any machine.',
    remedy: ({ next, isAhead }) =>
      `Talos is upgraded one minor release after the other: set talos.version in the rack file to ${next} first${isAhead ? ', or give --through, which walks the whole way' : ''}.`,
  },
);

/** Faults `agent/upgrade-path`: a minor release was left out, or the way leads back over one. */
export function ensureOneStep(name: string, from: string, to: string): void {
  const [was, wanted] = [minorNumber(from), minorNumber(to)];
  if (wanted - was === 0 || wanted - was === 1) return;
  const isAhead = wanted > was;
  throw pathRefused({
    name,
    from,
    to,
    isAhead,
    next: isAhead ? `the newest v1.${was + 1}.x` : `a v1.${was}.x release`,
  });
}

const noRelease = defineFault<{ minor: string }>('agent/release-unknown', {
  kind: 'operator',
  exitCode: 4,
  title: ({ minor }) => `The way leads over Talos ${minor}, and no release of it is known here`,
  state: () => 'Nothing was changed on any machine.',
  remedy: ({ minor }) => `Name one: --through ${minor}.3, for example.`,
});

/**
 * The releases that lead to one of them, itself the last: of each minor that was left out the one that is given, else the newest that
 * is known here. Only itself when nobody wants to walk (`given` is absent). Fault `agent/release-unknown`.
 */
export function releasesTo(
  to: string,
  seen: readonly Pick<SeenMachine, 'observation'>[],
  given: readonly string[] | undefined,
): readonly string[] {
  if (given === undefined) return [to];
  const oldest = Math.min(...seen.map(({ observation }) => minorNumber(observation.version)));
  const between = Math.max(0, minorNumber(to) - oldest - 1);
  const ways = Array.from({ length: Number.isFinite(between) ? between : 0 }, (_, at) => {
    const minor = `v1.${oldest + 1 + at}`;
    const release = given.find((one) => minorOf(one) === minor) ?? newestKnownTalos[minor];
    if (release === undefined) throw noRelease({ minor });
    return release;
  });
  return [...ways, to];
}

/** Whether a machine has an older release than this one, or the same with other extensions. */
export function isBehind(
  { version, image }: Pick<SeenMachine['observation'], 'version' | 'image'>,
  target: { readonly version: string; readonly schematic?: string },
): boolean {
  if (minorNumber(version) !== minorNumber(target.version)) return minorNumber(version) < minorNumber(target.version);
  return version !== target.version || (target.schematic !== undefined && image?.schematic !== target.schematic);
}
