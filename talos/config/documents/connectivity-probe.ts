import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { contractOf, isContractAtLeast } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';

export const probeName = 'own-api';

/**
 * Adds a network probe if the rack has no gateway. Talos reports ready, and marks an upgrade as good, only with a
 * default route or when all probes pass (`network.StatusController`). The probe targets the machine's own API, because
 * nothing outside is reachable and readiness must not depend on another machine. Talos before 1.13 has no probe
 * documents.
 */
export const connectivityProbe = (spec: RackSpec, { address }: MachineSpec): PlainDocument[] =>
  spec.network.gateway === undefined && canReportConnectivity(spec)
    ? [
        configDocument(contractOf(spec.talos.version), 'TCPProbeConfig', {
          name: probeName,
          interval: '10s',
          endpoint: `${address}:50000`,
        }),
      ]
    : [];

/** Whether the Talos connectivity condition can ever be met in this rack. */
export const canReportConnectivity = ({ network, talos }: RackSpec): boolean =>
  network.gateway !== undefined || isContractAtLeast(contractOf(talos.version), 'v1.13');
