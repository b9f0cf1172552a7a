import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { firstHostOf } from '../catalog/kube-ovn/kube-ovn.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { operatorValues } from '../delivery/layers.ts';
import { mergeValues } from '../delivery/merge-values.ts';
import type { KubeObject } from '../kube/kube-object.ts';

export const isCozystack = ({ platform }: RackSpec): boolean => platform?.profile === 'cozystack';

export const rootPackage = {
  apiVersion: 'cozystack.io/v1alpha1',
  kind: 'Package',
  name: 'cozystack.cozystack-platform',
};

/** The root Package, from which the Cozystack 1.x operator installs everything else. */
export function cozystackPackage(spec: RackSpec): KubeObject {
  const { dnsDomain, podSubnet, serviceSubnet, controlPlanes } = platformFacts(spec, []);
  const packages = (names: readonly string[] = []) => names.map((one) => `cozystack.${one}`);
  const ours = {
    networking: {
      clusterDomain: dnsDomain,
      podCIDR: podSubnet,
      podGateway: firstHostOf(podSubnet),
      serviceCIDR: serviceSubnet,
      kubeovn: { MASTER_NODES: controlPlanes.join(',') },
    },
    publishing: { apiServerEndpoint: apiEndpoint(spec) },
    bundles: { enabledPackages: packages(spec.platform?.with), disabledPackages: packages(spec.platform?.without) },
  };
  const { name, ...kind } = rootPackage;
  const values = mergeValues(ours, operatorValues(spec, 'cozystack'));
  return { ...kind, metadata: { name }, spec: { variant: 'isp-full', components: { platform: { values } } } };
}
