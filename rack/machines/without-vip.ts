import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/**
 * Removes the VIP from addresses that are to be inspected. A control plane responds there with its own identity, but the
 * VIP may have moved to another by the time that a config or a reboot is sent.
 */
export const withoutVip = (addresses: readonly string[], spec: RackSpec | undefined): readonly string[] =>
  addresses.filter((address) => address !== spec?.network.vip);
