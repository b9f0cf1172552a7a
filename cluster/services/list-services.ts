import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { selectComponents } from '../catalog/select-components.ts';
import { lacksAddressPool, rulesOf } from './service-kind.ts';
import { serviceKinds } from './service-kinds.ts';
import { readValues } from './values/read-values.ts';

/** A kind of service, with the values that this rack allows. */
export interface OfferedService {
  readonly kind: string;
  readonly purpose: string;
  readonly values: readonly {
    readonly name: string;
    /** The default. Absent for a required value. */
    readonly standard?: string;
    readonly allowed: string;
  }[];
  readonly needs: readonly string[];
  /** Required components that the platform does not include, and required rack file keys that are not set. */
  readonly missing: readonly string[];
}

export function listServices(spec: RackSpec): readonly OfferedService[] {
  const facts = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  return serviceKinds.map((kind) => {
    const { id, purpose, needs } = kind;
    const standards = readValues(rulesOf(kind), new Map(), facts).values;
    const values = Object.entries(rulesOf(kind)).map(([name, { allowed }]) => ({
      name,
      ...(standards[name] === undefined ? {} : { standard: standards[name] }),
      allowed: allowed(facts),
    }));
    const keys = lacksAddressPool(kind, facts) ? ['platform.serviceAddresses'] : [];
    return { kind: id, purpose, values, needs, missing: [...needs.filter((one) => !facts.has(one)), ...keys] };
  });
}
