import { registriesOf } from '../../../core/rack-spec/air-gap.ts';
import { contractOf, isContractAtLeast } from '../../document/talos-contract.ts';
import { configDocument, type PlainDocument } from '../../document-builder/config-document.ts';
import type { MachineConfigRequest } from '../machine-config-request.ts';
import { connectivityProbe } from './connectivity-probe.ts';
import { egressDocuments } from './egress-settings.ts';
import { kubernetesDocuments } from './kubernetes-documents.ts';
import { mainDocument } from './main-document.ts';
import { networkDocuments } from './network-documents.ts';
import { registryPod, registryPodName } from './registry-pod.ts';
import { systemDocuments } from './system-documents.ts';

/** Talos 1.11 uses one document, 1.12 and 1.13 split out the network, and 1.14 splits out nearly everything. */
export function machineConfigDocuments(given: MachineConfigRequest): PlainDocument[] {
  const request = { ...given, spec: { ...given.spec, registries: registriesOf(given.spec, given.machine) } };
  const { form: contract = contractOf(request.spec.talos.version) } = request;
  const main = mainDocument(contract, request);
  const egress = egressDocuments(contract, request.spec);
  // A 1.11-style config on an upgraded machine still needs the probe, as a separate document.
  if (!isContractAtLeast(contract, 'v1.12'))
    return [main, ...connectivityProbe(request.spec, request.machine), ...egress];
  if (!isContractAtLeast(contract, 'v1.14')) return [main, ...networkDocuments(contract, request), ...egress];
  const pod = registryPod(request);
  return [
    main,
    ...systemDocuments(contract, request),
    ...networkDocuments(contract, request),
    ...egress,
    ...kubernetesDocuments(contract, request),
    ...(pod === undefined ? [] : [configDocument(contract, 'KubeStaticPodConfig', { name: registryPodName, pod })]),
  ];
}
