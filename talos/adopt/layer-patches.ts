import type { Role } from '../../core/rack-spec/keys/machine-entry.ts';
import { setAt } from '../change/component-images.ts';
import { cloneNode } from '../document/clone-node.ts';
import { nodeAt } from '../document/config-document.ts';
import type { TalosContract } from '../document/talos-contract.ts';
import { hoistPatches, type Patch } from './hoist-patches.ts';
import { fingerprintOf } from './patch-nodes.ts';

export interface MachinePatch {
  readonly name: string;
  readonly role: Role;
  /** Its addresses, MAC addresses and disk identifiers. */
  readonly identifiers: readonly string[];
  readonly patch: Patch;
}

export interface LayeredPatches extends Readonly<Record<'all' | Role, Patch>> {
  readonly machines: ReadonlyMap<string, Patch>;
}

/** Moves what all machines share to `all`, and what those of a role share to that role. */
export function layerPatches(machines: readonly MachinePatch[], minor: TalosContract): LayeredPatches {
  const hoist = (group: readonly MachinePatch[], more: readonly Patch[] = []) => {
    const [only, second] = group;
    const isShareable = (text: string) => only === undefined || second !== undefined || !mentions(text, only);
    const { shared, rests } = hoistPatches([...group.map(({ patch }) => patch), ...more], { minor, isShareable });
    return { shared, group: group.map((one, at) => ({ ...one, patch: rests[at] ?? [] })) };
  };
  // Workers that are added later must not get the settings of control planes.
  const hasWorkers = machines.some(({ role }) => role === 'worker');
  const all = hoist(machines, hasWorkers ? [] : machines.slice(0, 1).map(({ patch }) => asWorker(patch)));
  const controlPlanes = hoist(all.group.filter(({ role }) => role === 'controlplane'));
  const workers = hoist(all.group.filter(({ role }) => role === 'worker'));
  return {
    all: all.shared,
    controlplane: controlPlanes.shared,
    worker: workers.shared,
    machines: new Map([...controlPlanes.group, ...workers.group].map(({ name, patch }) => [name, patch])),
  };
}

/** With a single machine, equality cannot show what is shared, so values that identify it stay with it. */
const mentions = (text: string, { name, identifiers }: MachinePatch): boolean =>
  [name, ...identifiers].some((one) => new RegExp(`(?<![\\w.-])${RegExp.escape(one)}(?![\\w-])`, 'i').test(text));

const controlPlanePaths = [
  ...[
    'apiServer',
    'controllerManager',
    'scheduler',
    'proxy',
    'etcd',
    'coreDNS',
    'adminKubeconfig',
    'externalCloudProvider',
  ]
    .concat(['extraManifests', 'extraManifestHeaders', 'inlineManifests', 'aescbcEncryptionSecret'])
    .concat(['allowSchedulingOnControlPlanes', 'allowSchedulingOnMasters'])
    .map((key) => ['cluster', key]),
  ...['controlPlane', 'nodeLabels', 'nodeTaints'].map((key) => ['machine', key]),
  ['machine', 'features', 'kubernetesTalosAPIAccess'],
];

const controlPlaneKinds =
  /^(Etcd|Layer2VIP|HCloudVIP|Kube(APIServerConfig|Admission|Aggregator|Audit|Auth|Controller|CoreDNS|Etcd|External|Flannel|Inline|Proxy|Scheduler|ServiceAccount|TalosAPI))/;

/** Removes from a control plane's patch what a worker must not have. */
const asWorker = (patch: Patch): Patch =>
  patch
    .filter(({ kind }) => !controlPlaneKinds.test(kind))
    .map((document) => {
      const root = cloneNode(document.root);
      const interfaces = ['machine', 'network', 'interfaces'];
      const hasVip = fingerprintOf(nodeAt(root, ...interfaces)).includes('"vip":');
      const paths = document.kind === 'KubeNodeConfig' ? [['labels'], ['taints']] : controlPlanePaths;
      for (const path of hasVip ? [...paths, interfaces] : paths) setAt(root, path, undefined);
      return { ...document, root };
    });
