import type { ConfigPatchSpec } from '../../core/rack-spec/rack-spec.ts';
import { checkFields } from '../document/check-fields.ts';
import { type ConfigProblem, titleOf } from '../document/config-document.ts';
import { parseDocuments } from '../document/parse-documents.ts';
import { contractOf } from '../document/talos-contract.ts';
import { patchText } from './patches/config-patches.ts';

/**
 * Kinds that a machine may boot with before its disks have been inspected. They configure links, addresses, names,
 * time, logging and trusted roots. None writes to a disk, runs a program or hands control to another system. Every
 * other kind is rejected, including volumes and unattended installs.
 */
const allowedKinds: ReadonlySet<string> = new Set([
  'BlackholeRouteConfig',
  'BondConfig',
  'BridgeConfig',
  'DHCPv4Config',
  'DHCPv6Config',
  'DummyLinkConfig',
  'EthernetConfig',
  'HostnameConfig',
  'KmsgLogConfig',
  'LinkAliasConfig',
  'LinkConfig',
  'ResolverConfig',
  'RoutingRuleConfig',
  'StaticHostConfig',
  'TimeSyncConfig',
  'TrustedRootsConfig',
  'VLANConfig',
  'VRFConfig',
]);

/** Concatenates the documents in order. */
export const renderMaintenanceConfig = (parts: readonly ConfigPatchSpec[]): string =>
  parts.map((part) => `${patchText(part).trimEnd()}\n`).join('---\n');

/**
 * Validates a maintenance config. Rejects anything that Talos would reject, duplicate documents, the main document
 * (which makes Talos install itself), and kinds that are unsafe before the operator has seen the machine's disks. Never
 * quotes a value.
 */
export function checkMaintenanceConfig(
  parts: readonly ConfigPatchSpec[],
  talosVersion: string,
): readonly ConfigProblem[] {
  const minor = contractOf(talosVersion);
  const { documents, problems } = parseDocuments(renderMaintenanceConfig(parts));
  return [
    ...problems,
    ...documents.flatMap((document): ConfigProblem[] => {
      const line = document.lineOf(document.root);
      const refuse = (message: string): ConfigProblem[] => [
        { document: titleOf(document), path: '', ...(line === undefined ? {} : { line }), message },
      ];
      if (document.kind === '') return refuse('would install Talos, which only an approved plan may do');
      if (allowedKinds.has(document.kind)) return checkFields(document, minor);
      return refuse(`is not allowed in maintenance mode; allowed: ${[...allowedKinds].join(', ')}`);
    }),
  ];
}
