import type { MachineBoot } from './keys/boot.ts';
import type { RackFileSpec } from './rack-spec.ts';

/** A machine with its class merged in, or a class. */
interface Bootable {
  readonly boot?: MachineBoot | undefined;
  readonly architecture?: 'amd64' | 'arm64' | undefined;
}

type Rack = Pick<RackFileSpec, 'boot' | 'classes'> & { readonly machines: readonly Bootable[] };

export const usesVirtualMedia = ({ boot }: Pick<Rack, 'boot'>, machine: Bootable): boolean =>
  (machine.boot?.through ?? boot.through) === 'virtual-media';

/** Whether no machine boots from the network, not even one that is not in the rack file yet. */
export const usesOnlyVirtualMedia = (spec: Rack): boolean =>
  [{}, ...spec.machines, ...Object.values(spec.classes ?? {})].every((one) => usesVirtualMedia(spec, one));

/** The ISO of a machine: a file, or the pinned asset of an architecture. `undefined` if the rack file does not tell. */
export function isoOf(
  { boot }: Pick<Rack, 'boot'>,
  machine: Bootable,
): { readonly file: string } | { readonly asset: 'amd64' | 'arm64' } | undefined {
  if (machine.boot?.iso !== undefined) return { file: machine.boot.iso };
  const files = boot.virtualMedia?.iso ?? {};
  const offered = (['amd64', 'arm64'] as const).filter(
    (one) => files[one] !== undefined || boot.assets?.architectures.includes(one),
  );
  const architecture = machine.architecture ?? (offered.length === 1 ? offered[0] : undefined);
  if (architecture === undefined || !offered.includes(architecture)) return undefined;
  const file = files[architecture];
  return file === undefined ? { asset: architecture } : { file };
}
