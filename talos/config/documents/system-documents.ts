import { talosOf } from '../../../core/rack-spec/talos-of.ts';
import { isContractAtLeast, type TalosContract } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import { installerImage } from '../installer-image.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { installTargetExpression, systemArray } from './system-array.ts';

/** Builds the cluster identity and install documents, and the defaults that Talos 1.14 and later give a new machine. */
export function systemDocuments(contract: TalosContract, request: MachineConfigRequest): PlainDocument[] {
  const { spec, machine, secrets } = request;
  const { clusterId: clusterID, clusterSecret } = secrets;
  return [
    // No DiscoveryServiceConfig: the service needs internet access, and the rack file already lists the members.
    configDocument(contract, 'DiscoveryIdentityConfig', { clusterID, clusterSecret }),
    configDocument(contract, 'UnattendedInstallConfig', {
      installer: { image: installerImage(talosOf(spec, machine)) },
      provisioning: {
        diskSelector: { match: installTargetExpression(request) },
        wipe: false,
      },
    }),
    ...systemArray(contract, request),
    configDocument(contract, 'VolumeConfig', { name: 'EPHEMERAL', mount: { secure: true } }),
    configDocument(contract, 'FilesystemTrimConfig', { interval: '168h0m0s' }),
    ...(isContractAtLeast(contract, 'v1.15')
      ? [configDocument(contract, 'DiskSMARTConfig', { interval: '30m0s' })]
      : []),
    configDocument(contract, 'SecurityProfileConfig', { workloadIsolation: true }),
  ];
}
