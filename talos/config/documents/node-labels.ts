import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';

/**
 * Returns node labels for a machine's failure domain. The NodeRestriction admission plugin lets a kubelet set the zone
 * label, and any label outside the Kubernetes namespaces.
 */
export function failureDomainLabels({ failureDomain }: MachineSpec): Readonly<Record<string, string>> {
  if (failureDomain === undefined) return {};
  const { rack, pdu } = failureDomain;
  const zone = rack ?? pdu;
  return {
    ...(zone === undefined ? {} : { 'topology.kubernetes.io/zone': zone }),
    ...(pdu === undefined ? {} : { 'rackwright.dev/pdu': pdu }),
  };
}
