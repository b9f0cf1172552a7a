import { digText, internalAddresses, type KubeObject } from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import { identityMacs } from '../../core/machines/machine.ts';
import type { Clock, Files, Random } from '../../core/ports.ts';
import { parseAddressRange } from '../../core/rack-spec/keys/scalars.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { parseIpv4, renderIpv4 } from '../../core/values/ipv4.ts';
import { listPresent, resourceKinds, type TalosKeys, TalosPool } from '../../talos/index.ts';
import type { AccessFiles } from '../access/access-files.ts';
import { clusterAccess } from '../access/cluster-access.ts';
import { queryAny } from '../access/query-any.ts';
import { temporaryKubeconfig } from '../access/temporary-kubeconfig.ts';
import { type SelectorClass, selectorClasses } from '../file/classes/selector-classes.ts';
import { readTalos } from '../machines/inventory/read-talos.ts';
import { addressesNearby } from '../machines/inventory/scan-subnets.ts';
import { type ClusterMember, isNameOfClass, withClassMembers } from '../machines/matching/class-members.ts';
import { queryEach } from '../machines/query-each.ts';
import { withoutVip } from '../machines/without-vip.ts';
import { wasClusterFound } from '../memory/found-cluster.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';

interface Search {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly accessFiles: AccessFiles;
  readonly stateDirectory: string;
}

interface Ports {
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
}

/** A class takes the lowest free addresses of its range. This many more are searched, for gaps left by removals. */
const spareAddresses = 16;

/**
 * Reads from the cluster which machines its classes selected, if the install is not in the journal. Returns `undefined`
 * if there is nothing to read or no machine responds. Fault: `installer/class-member-unknown`.
 */
export async function findClassMachines(search: Search, ports: Ports): Promise<RackSpec | undefined> {
  const { spec, secrets, stateDirectory } = search;
  const open = selectorClasses(spec).filter((one) => one.open > 0);
  if (open.length === 0) return undefined;
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { ...ports, readOnly: true });
  const memory = rackMemory(journal);
  const keys = wasClusterFound(journal) || memory.lastPlan() === undefined ? await secrets.keys() : undefined;
  if (keys === undefined) return undefined;

  const listed = spec.machines.filter(({ role }) => role === 'controlplane').map(({ address }) => address);
  const endpoints = [...(secrets.login()?.endpoints ?? []), ...listed.map((address) => ({ address }))];
  const pool = new TalosPool(16, () => endpoints);
  const inspect = (addresses: readonly string[]) => readMembers([...new Set(addresses)], keys, pool);
  const addressesOf = (role: string) =>
    open.filter(({ of }) => of.role === role).flatMap((one) => candidateAddresses(one, spec));
  try {
    const first = await inspect([...listed, ...addressesOf('controlplane')]);
    const known = withClassMembers(spec, { responding: first, nodes: [], removed: [] });
    for (const { role, address } of known.machines.slice(spec.machines.length))
      if (role === 'controlplane') endpoints.push({ address });
    const nodes = await readNodes({ ...search, spec: known }, pool, ports);
    const ofClasses = nodes?.filter(({ name }) => open.some((one) => isNameOfClass(name, one.name)));
    const rest = (ofClasses?.map(({ address }) => address) ?? addressesOf('worker')).filter(
      (address) => ![...first, ...spec.machines].some((one) => one.address === address),
    );
    const responding = [...first, ...(await inspect(rest))];
    if (responding.length === 0) return undefined;
    return withClassMembers(spec, { responding, nodes, removed: memory.removedMachines().map(({ name }) => name) });
  } finally {
    pool.close();
  }
}

function candidateAddresses({ of }: SelectorClass, spec: RackSpec): readonly string[] {
  const range = of.addresses === undefined ? undefined : parseAddressRange(of.addresses);
  if (range === undefined) return withoutVip(addressesNearby(spec.network.subnet), spec);
  const all = selectorClasses(spec).reduce((sum, one) => sum + (one.of.count ?? 0), spec.machines.length);
  const length = Math.min(range.last - range.first + 1, all + spareAddresses);
  return withoutVip(
    Array.from({ length }, (_, at) => renderIpv4(range.first + at)),
    spec,
  );
}

async function readMembers(addresses: readonly string[], keys: TalosKeys, pool: TalosPool): Promise<ClusterMember[]> {
  const read = readTalos({ keys: async () => keys }, { pool });
  const readOne = async (address: string): Promise<ClusterMember[]> => {
    const client = pool.connect({ address, keys });
    const names = await listPresent(client, resourceKinds.hostnameStatuses).finally(() => client.close());
    const name = names?.[0]?.spec.hostname;
    const [mac] = identityMacs(await read(address, new AbortController().signal)).toSorted();
    return name === undefined || mac === undefined ? [] : [{ name, address, mac }];
  };
  const members = await queryEach(addresses, async (address) => (await readOne(address).catch(unknown)) ?? []);
  read.close();
  return members.flat();
}

async function readNodes({ spec, secrets, accessFiles }: Search, pool: TalosPool, ports: Ports) {
  const issue = temporaryKubeconfig(spec, secrets, ports);
  const files = { readText: async (path: string) => (await issue()) ?? ports.files.readText(path) };
  const { kubeAt } = clusterAccess({ spec, secrets, accessFiles, files, pool });
  const finished = new AbortController();
  const nodes = await queryAny(
    spec.machines.filter(({ role }) => role === 'controlplane'),
    (entry) => kubeAt(entry, (kube) => kube.list('v1', 'Node', undefined, finished.signal)),
  )
    .catch(unknown)
    .finally(() => finished.abort());
  return nodes?.flatMap(memberOf);
}

function memberOf(node: KubeObject): ClusterMember[] {
  const address = internalAddresses(node).find((one) => parseIpv4(one) !== undefined);
  const uuid = digText(node, 'status', 'nodeInfo', 'systemUUID') ?? '';
  return address === undefined ? [] : [{ name: node.metadata.name, address, ...(uuid === '' ? {} : { uuid }) }];
}

function unknown(thrown: unknown): undefined {
  const fault = faultFrom(thrown);
  if (fault.kind === 'bug') throw fault;
  return undefined;
}
