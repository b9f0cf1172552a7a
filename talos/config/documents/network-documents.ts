import { timeServersOf } from '../../../core/rack-spec/air-gap.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { connectivityProbe } from './connectivity-probe.ts';
import { legacyInterfaces } from './legacy-interfaces.ts';
import { linkDocuments } from './link-documents.ts';
import { planLinks } from './plan-links.ts';
import { registryHostDocuments } from './registry-hosts.ts';
import { mirrorDocuments } from './registry-mirrors.ts';

/** Builds the hostname, link, resolver, time, mirror and VIP documents, for Talos 1.12 and later. */
export function networkDocuments(contract: TalosContract, request: MachineConfigRequest): PlainDocument[] {
  const { spec, machine } = request;
  const links = planLinks(request);
  return [
    // `auto` must be off when a hostname is set; the Talos default would conflict with it.
    configDocument(contract, 'HostnameConfig', { auto: 'off', hostname: hostnameOf(spec, machine) }),
    ...links.flatMap((link) => linkDocuments(contract, link)),
    ...resolver(contract, spec.network.nameservers),
    configDocument(contract, 'TimeSyncConfig', timeSync(spec)),
    ...links.flatMap(({ name, vip }) =>
      vip === undefined ? [] : [configDocument(contract, 'Layer2VIPConfig', { name: vip, link: name })],
    ),
    ...connectivityProbe(spec, machine),
    ...mirrorDocuments(contract, spec),
    ...registryHostDocuments(contract, spec),
  ];
}

/** The same settings as `machine.network` and `machine.time`, for Talos 1.11, which has no documents for them. */
export function networkSections(request: MachineConfigRequest) {
  const { spec, machine } = request;
  const { nameservers } = spec.network;
  const { ntp, bootTimeout } = timeSync(spec);
  return {
    network: {
      hostname: hostnameOf(spec, machine),
      interfaces: legacyInterfaces(planLinks(request)),
      ...(nameservers.length === 0 ? {} : { nameservers }),
    },
    time: { ...ntp, ...(bootTimeout === undefined ? {} : { bootTimeout }) },
  };
}

export const hostnameOf = ({ network }: RackSpec, { name, domain = network.domain }: MachineSpec): string =>
  domain === undefined ? name : `${name}.${domain}`;

function resolver(contract: TalosContract, addresses: readonly string[]): PlainDocument[] {
  const nameservers = addresses.map((address) => ({ address }));
  // Before 1.14, host DNS is configured under `machine.features` in the main document.
  const hostDNS = isContractAtLeast(contract, 'v1.14') ? { enabled: true, forwardKubeDNSToHost: true } : undefined;
  if (nameservers.length === 0 && hostDNS === undefined) return [];
  return [
    configDocument(contract, 'ResolverConfig', {
      ...(nameservers.length === 0 ? {} : { nameservers }),
      ...(hostDNS === undefined ? {} : { hostDNS }),
    }),
  ];
}

/**
 * Without NTP servers Talos uses a public one, so a boot timeout is set to let an offline rack boot. An air-gapped rack
 * always has one: after a power cut, its time servers start only once the wait has ended.
 */
function timeSync(spec: RackSpec): { enabled: true; bootTimeout?: string; ntp?: { servers: string[] } } {
  const servers = timeServersOf(spec);
  if (servers.length === 0) return { enabled: true, bootTimeout: '2m0s' };
  return { enabled: true, ...(spec.airGap && { bootTimeout: airGapBootTimeout }), ntp: { servers } };
}

export const airGapBootTimeout = '30s';
