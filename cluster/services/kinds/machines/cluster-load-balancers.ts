import type { KubeObject } from '../../../kube/kube-object.ts';
import { openToWorld } from '../../external-access.ts';
import { allow, controllerObjects, tenantKubeconfig } from './cluster-controller.ts';
import { workerPods } from './cluster-workers.ts';

export const cloudControllerImage = 'quay.io/kubevirt/kubevirt-cloud-controller-manager:v0.6.0';

/**
 * KubeVirt's cloud controller. For each LoadBalancer Service of the tenant cluster it creates one in the host cluster,
 * which forwards to the node ports of the workers.
 */
export function loadBalancerObjects(cluster: string, namespace: string): readonly KubeObject[] {
  const name = `${cluster}-lb`;
  // Cluster API already sets the provider IDs and deletes the Nodes.
  const config = `namespace: ${namespace}\ninstancesV2: { enabled: false }\n`;
  const args = [
    '--cloud-provider=kubevirt',
    '--cloud-config=/config/cloud.yaml',
    `--kubeconfig=${tenantKubeconfig}`,
    `--cluster-name=${cluster}`,
    '--authentication-skip-lookup=true',
  ];
  const container = {
    name: 'controller',
    image: cloudControllerImage,
    command: ['/bin/kubevirt-cloud-controller-manager'],
    args,
  };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { 'cloud.yaml': config } },
    ...controllerObjects({
      cluster,
      name,
      namespace,
      rules: [allow('', ['services'], ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete'])],
      containers: [container],
      shared: { path: '/config', source: { configMap: { name } } },
    }),
    ...refuseExternalIps(name, namespace),
    openToWorld({
      name,
      namespace,
      pods: workerPods(cluster),
      port: '30000',
      endPort: 32_767,
      protocols: ['TCP', 'UDP'],
    }),
  ];
}

/** The controller copies `externalIPs`, with which a tenant could take over the traffic to any address. */
function refuseExternalIps(account: string, namespace: string): readonly KubeObject[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const metadata = { name: `${namespace}.${account}` };
  const services = { apiGroups: [''], apiVersions: ['v1'], resources: ['services'], operations: ['CREATE', 'UPDATE'] };
  const isController = `request.userInfo.username == "system:serviceaccount:${namespace}:${account}"`;
  return [
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata,
      spec: {
        matchConstraints: { resourceRules: [services] },
        matchConditions: [{ name: 'controller', expression: isController }],
        validations: [
          { expression: '!has(object.spec.externalIPs)', message: 'a tenant cluster cannot set externalIPs' },
        ],
      },
    },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata,
      spec: { policyName: metadata.name, validationActions: ['Deny'] },
    },
  ];
}
