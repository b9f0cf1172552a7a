import { digText, type KubeObject } from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import { identityMacs, type TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../core/values/millis.ts';
import { isSameUuid } from '../../core/values/smbios-uuid.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { clusterAccess } from '../access/cluster-access.ts';
import { findEtcdData } from '../access/etcd-state.ts';
import { queryAny } from '../access/query-any.ts';
import { temporaryKubeconfig } from '../access/temporary-kubeconfig.ts';
import { selectorClasses } from '../file/classes/selector-classes.ts';
import { machineFinder } from '../machines/matching/find-machine.ts';
import { queryEach } from '../machines/query-each.ts';
import { recordFoundCluster, recordFoundMachine } from '../memory/found-cluster.ts';
import type { MachineSnapshot } from '../memory/machine-history.ts';
import type { OpenRack } from './open-rack.ts';

export interface InspectedEntry {
  readonly entry: MachineSpec;
  /** `undefined` if the entry's machine is unreachable. */
  readonly observation: TalosObservation | undefined;
}

/** The members of a cluster. A list is `undefined` if it could not be read. */
export interface Membership {
  /** The system UUID of each Kubernetes Node, by name. */
  readonly nodes: ReadonlyMap<string, string> | undefined;
  readonly etcd: readonly string[] | undefined;
}

const queryTimeout = seconds(10);

/**
 * Reads from the machines whether the cluster exists and which of them belong to it, and records both in a journal that
 * has no install of its own. Machines that could not be verified then are read again by later runs.
 */
export async function detectCluster(rack: OpenRack): Promise<void> {
  const { memory, journal, secrets, options } = rack;
  const { spec } = options.rackFile;
  const isKnown = memory.hasCluster();
  // An install that this journal started is resumed by `up`. Without the machines that classes selected, the cluster
  // would be miscounted.
  const isIncomplete = selectorClasses(spec).length > 0 && options.wereClassesRead !== true;
  if (!isKnown && (memory.lastPlan() !== undefined || isIncomplete)) return;
  const open = spec.machines.filter(({ name }) => {
    const { isConfirmed, isUnverified } = memory.installOf(name);
    return !isKnown || (isConfirmed && isUnverified === true);
  });
  if (open.length === 0 || (await secrets.keys()) === undefined) return;

  const find = machineFinder({ spec, ...rack.watch });
  const inspected = await queryEach(open, async (entry) => ({
    entry,
    observation: await find(entry, options.stop).catch(unknown),
  }));
  if (!isKnown && !(await showsCluster(rack, inspected))) return;
  const membership = inspected.every(isConfigured) ? { nodes: undefined, etcd: undefined } : await readMembership(rack);
  if (options.stop.aborted) return;
  for (const one of inspected) {
    const { name } = one.entry;
    const install = installedAs(one, membership);
    if (install === undefined) await memory.forgetInstall(name, `${name} is not a member of the cluster`);
    else if (!isKnown || install.isUnverified !== true) await recordFoundMachine(journal, name, install);
  }
  if (!isKnown) await recordFoundCluster(journal, spec);
}

/**
 * What to record as the install of an entry; `undefined` if it is not installed. An entry that does not respond as a
 * member counts as installed unless the cluster's member lists show otherwise, so that it is never installed over.
 */
export function installedAs(
  { entry, observation }: InspectedEntry,
  { nodes, etcd }: Membership,
): MachineSnapshot | undefined {
  const own = entry.mac === undefined ? [] : [entry.mac];
  const macs = [...new Set([...own, ...(observation === undefined ? [] : identityMacs(observation))])];
  if (observation?.mode === 'configured') return { macs };
  const isOutsideEtcd = entry.role === 'worker' || etcd?.includes(entry.name) === false;
  if (nodes?.has(entry.name) === false && isOutsideEtcd) return undefined;
  // The entry may already describe the member's replacement.
  const [member = '', uuid] = [nodes?.get(entry.name), observation?.uuid ?? entry.uuid];
  const isReplacement = member !== '' && uuid !== undefined && !isSameUuid(member, uuid);
  return { macs: isReplacement ? [] : macs, isUnverified: true };
}

const isConfigured = ({ observation }: InspectedEntry): boolean => observation?.mode === 'configured';

/**
 * Whether etcd has been bootstrapped: a control plane has etcd data, with or without quorum, or a worker accepts the
 * cluster's credentials. A worker gets its certificate through the VIP, which needs etcd. Through another endpoint it may
 * not, so there a worker counts unless every control plane reports that it has no data.
 */
async function showsCluster({ cluster, options }: OpenRack, inspected: readonly InspectedEntry[]): Promise<boolean> {
  const members = inspected.filter(isConfigured).map(({ entry }) => entry);
  const hasWorker = members.some(({ role }) => role === 'worker');
  const { network, machines } = options.rackFile.spec;
  if (hasWorker && network.endpoint === undefined) return true;
  const isControlPlane = ({ role }: MachineSpec) => role === 'controlplane';
  const data = await queryEach(members.filter(isControlPlane), (entry) =>
    cluster.talos(entry, (client) => findEtcdData(client, options.stop)).catch(unknown),
  );
  const areAllEmpty = data.filter((one) => one === 'none').length === machines.filter(isControlPlane).length;
  return data.includes('some') || (hasWorker && !areAllEmpty);
}

async function readMembership({ options, secrets, accessFiles, ports, cluster }: OpenRack): Promise<Membership> {
  const { spec } = options.rackFile;
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  // A kubeconfig next to the rack file may have expired.
  const files = { readText: temporaryKubeconfig(spec, secrets, ports) };
  const { kubeAt } = clusterAccess({ spec, secrets, accessFiles, files });
  const finished = new AbortController();
  const signal = AbortSignal.any([options.stop, finished.signal, AbortSignal.timeout(scaleTimeout(queryTimeout))]);
  const [nodes, etcd] = await Promise.all([
    queryAny(controlPlanes, (entry) => kubeAt(entry, (kube) => kube.list('v1', 'Node', undefined, signal))).catch(
      unknown,
    ),
    queryAny(controlPlanes, (entry) => cluster.talos(entry, (client) => client.etcdMembers({ signal }))).catch(unknown),
  ]).finally(() => finished.abort());
  const uuidOf = (node: KubeObject) => digText(node, 'status', 'nodeInfo', 'systemUUID') ?? '';
  return {
    nodes: nodes && new Map(nodes.map((node) => [node.metadata.name, uuidOf(node)])),
    etcd: etcd?.map(({ hostname }) => hostname),
  };
}

function unknown(thrown: unknown): undefined {
  const fault = faultFrom(thrown);
  if (fault.kind === 'bug') throw fault;
  return undefined;
}
