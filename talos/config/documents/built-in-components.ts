import { isMap, isSeq } from 'yaml';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type ConfigDocument, nodeAt, textOf } from '../../document/config-document.ts';

/** What Talos itself provides that a platform may also provide. */
export interface BuiltInComponents {
  readonly hasPodNetwork: boolean;
  readonly hasFlannel: boolean;
  readonly hasProxy: boolean;
  /** A control plane that runs workloads. */
  readonly isSchedulable: boolean;
  /** A patch configures kube-proxy or a CNI manifest, which suggests that it expects kube-proxy to run. */
  readonly expectsProxy: boolean;
  readonly files: readonly { readonly path: string; readonly content: string }[];
}

/** Reads the built-in components from a machine's patched config. */
export function builtInComponentsOf(
  documents: readonly ConfigDocument[],
  machine: Pick<MachineSpec, 'role'>,
): BuiltInComponents {
  const at = (kind: string, ...path: string[]) => {
    const root = documents.find((one) => one.kind === kind)?.root;
    return root === undefined ? undefined : nodeAt(root, ...path);
  };
  const has = (kind: string) => documents.some((one) => one.kind === kind);
  // Only control planes apply manifests. Up to 1.13 they apply everything that is not disabled.
  const applies = machine.role === 'controlplane';
  const isOld = !has('KubeNetworkConfig');
  const files = at('', 'machine', 'files');
  return {
    hasPodNetwork:
      applies && (isOld ? textOf(at('', 'cluster', 'network', 'cni', 'name')) !== 'none' : has('KubeFlannelCNIConfig')),
    hasFlannel:
      applies &&
      (isOld
        ? ['', 'flannel'].includes(textOf(at('', 'cluster', 'network', 'cni', 'name')))
        : has('KubeFlannelCNIConfig')),
    isSchedulable:
      applies &&
      (has('KubeNodeConfig')
        ? at('KubeNodeConfig', 'taints', 'node-role.kubernetes.io/control-plane') === undefined
        : ['ControlPlanes', 'Masters'].some((on) => textOf(at('', 'cluster', `allowSchedulingOn${on}`)) === 'true')),
    hasProxy:
      applies &&
      (isOld
        ? textOf(at('', 'cluster', 'proxy', 'disabled')) !== 'true'
        : has('KubeProxyConfig') && textOf(at('KubeProxyConfig', 'enabled')) !== 'false'),
    expectsProxy:
      textOf(at('', 'cluster', 'network', 'cni', 'name')) === 'custom' ||
      ['mode', 'extraArgs'].some((key) => at('', 'cluster', 'proxy', key) ?? at('KubeProxyConfig', key)),
    files: (isSeq(files) ? files.items : []).flatMap((one) =>
      isMap(one) ? { path: textOf(nodeAt(one, 'path')), content: textOf(nodeAt(one, 'content')) } : [],
    ),
  };
}
