import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { definitions } from './definitions.ts';
import { agentDeployment, talosAccountName } from './deployment.ts';
import { agentApiVersion, rackwrightNamespace } from './names.ts';
import { permissions } from './permissions.ts';

const talosRolesOf = ({ clusterAgent }: Pick<RackSpec, 'clusterAgent'>): readonly string[] =>
  clusterAgent?.level === 'manage' ? ['os:admin'] : ['os:reader', 'os:etcd:backup'];

/** The patch for control planes that lets Talos issue the agent's talosconfig. Workers reject it. */
export const talosAccessPatch = (spec: Pick<RackSpec, 'clusterAgent'>): Record<string, unknown> => ({
  machine: {
    features: {
      kubernetesTalosAPIAccess: {
        enabled: true,
        allowedRoles: talosRolesOf(spec),
        allowedKubernetesNamespaces: [rackwrightNamespace],
      },
    },
  },
});

export interface AgentObjects {
  readonly workload: readonly KubeObject[];
  /** The Rack, which needs the definitions in `workload`. */
  readonly desired: readonly KubeObject[];
}

/** The objects of the cluster agent, without their namespace. There are none unless the rack file asks for it. */
export function agentObjects(spec: RackSpec): AgentObjects {
  const { clusterAgent, name, machines, classes = {}, desiredState } = spec;
  if (clusterAgent === undefined) return { workload: [], desired: [] };
  const named = machines.filter(({ role, isChosen }) => role === 'controlplane' && isChosen !== true).length;
  const selected = Object.values(classes).map(({ role, count = 0 }) => (role === 'controlplane' ? count : 0));
  const replicas = Math.min(
    2,
    selected.reduce((sum, count) => sum + count, named),
  );
  const talosAccount = {
    apiVersion: 'talos.dev/v1alpha1',
    kind: 'ServiceAccount',
    metadata: { name: talosAccountName, namespace: rackwrightNamespace },
    spec: { roles: talosRolesOf(spec) },
  };
  return {
    workload: [
      ...definitions,
      ...permissions(clusterAgent.level === 'manage'),
      talosAccount,
      agentDeployment(clusterAgent.image, name, replicas),
    ],
    desired: [
      {
        apiVersion: agentApiVersion,
        kind: 'Rack',
        metadata: { name, namespace: rackwrightNamespace },
        spec: desiredState,
      },
    ],
  };
}
