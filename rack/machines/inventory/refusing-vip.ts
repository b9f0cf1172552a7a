import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { talosUnreachable } from '../../../talos/index.ts';
import type { ReadTalos } from './read-talos.ts';

/** Wraps a reader so that it sends nothing to the VIP, which an older inventory or `--address` may name. */
export function refusingVip(read: ReadTalos, spec: RackSpec | undefined): ReadTalos {
  const reason = "it is the VIP, not a machine's own address";
  const guarded = (address: string, signal: AbortSignal) =>
    address === spec?.network.vip
      ? Promise.reject(talosUnreachable({ at: address, call: 'a resource read', reason }))
      : read(address, signal);
  return Object.assign(guarded, { close: () => read.close() });
}
