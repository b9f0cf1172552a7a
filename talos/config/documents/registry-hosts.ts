import { caOf, loginOf } from '../../../core/rack-spec/keys/host-access.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import { encodePem } from '../../keys/certificates/pem-base64.ts';

const hostsOf = ({ registries }: RackSpec) =>
  Object.entries(registries?.hosts ?? {}).map(([name, host]) => ({ name, auth: loginOf(host), ca: caOf(host) }));

/** Builds the login and CA documents of each registry host, for Talos 1.12 and later. */
export const registryHostDocuments = (contract: TalosContract, spec: RackSpec): PlainDocument[] =>
  hostsOf(spec).flatMap(({ name, auth, ca }) => [
    ...(auth === undefined ? [] : [configDocument(contract, 'RegistryAuthConfig', { name, ...auth })]),
    ...(ca === undefined ? [] : [configDocument(contract, 'RegistryTLSConfig', { name, ca })]),
  ]);

/** The same settings as `machine.registries.config`, for Talos 1.11. */
export function registryHostSection(spec: RackSpec): { config?: Record<string, object> } {
  const hosts = hostsOf(spec).map(
    ({ name, auth, ca }) => [name, { ...(auth && { auth }), ...(ca && { tls: { ca: encodePem(ca) } }) }] as const,
  );
  return hosts.length === 0 ? {} : { config: Object.fromEntries(hosts) };
}
