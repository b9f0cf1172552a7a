import type { Endpoint } from '../../core/ports.ts';
import type { FluxSource } from '../../core/rack-spec/rack-spec.ts';
import { parseIpv4 } from '../../core/values/ipv4.ts';

/** The endpoint on which `up` serves the source itself; `undefined` for an external source or an invalid address. */
export function servedAt(source: FluxSource | undefined): Endpoint | undefined {
  if (source?.kind !== 'OCIRepository' || !source.served) return undefined;
  const [, address = '', digits] = /^oci:\/\/([\d.]+):([1-9]\d*)\/[a-z\d]{2,}(-[a-z\d]+)*$/.exec(source.url) ?? [];
  const port = Number(digits);
  return parseIpv4(address) === undefined || port > 65_535 ? undefined : { address, port };
}
