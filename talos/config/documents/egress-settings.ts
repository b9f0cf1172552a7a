import { caOf } from '../../../core/rack-spec/keys/host-access.ts';
import { proxyVariables } from '../../../core/rack-spec/proxy-variables.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';

/** Builds the documents for the extra CAs and, from Talos 1.14, for the proxy. */
export function egressDocuments(contract: TalosContract, spec: RackSpec): PlainDocument[] {
  const [certificates, variables] = [caOf(spec.egress), proxyVariables(spec)];
  return [
    ...(certificates === undefined
      ? []
      : [configDocument(contract, 'TrustedRootsConfig', { name: 'egress', certificates })]),
    ...(variables === undefined || !isContractAtLeast(contract, 'v1.14')
      ? []
      : [configDocument(contract, 'EnvironmentConfig', { variables })]),
  ];
}

/** The proxy as `machine.env`. Talos 1.13 also has a document for it, but shares its layout with 1.12, which has none. */
export function proxySection(spec: RackSpec): { env?: Record<string, string> } {
  const env = proxyVariables(spec);
  return env === undefined ? {} : { env };
}
