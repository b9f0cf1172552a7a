import { Fault, faultFrom } from '../../core/fault.ts';
import type { Clock, Random } from '../../core/ports.ts';
import type { OnProgress } from '../../core/progress.ts';
import { secretsFromConfig } from '../../talos/adopt/index.ts';
import { type HostPort, parseEndpoint, type TalosClient, type TalosLogin } from '../../talos/index.ts';
import { queryAny } from '../access/query-any.ts';
import { queryEach } from '../machines/query-each.ts';
import { noControlPlane } from './adopt-faults.ts';
import { memberOfEtcd, memberOfNode, mergeMembers, readDiscoveredMembers } from './list-members.ts';
import { type KubernetesObjects, readKubernetes } from './read-kubernetes.ts';
import { readLiveMachine } from './read-live-machine.ts';
import type { LiveMachine, Member, Survey, UnreadMachine } from './survey.ts';

/** Calls the Talos API of a machine, directly or through an endpoint. */
export type WithTalos = <T>(target: HostPort, use: (client: TalosClient) => Promise<T>) => Promise<T>;

export interface ClusterSurvey extends Survey {
  /** A fault if the Kubernetes API could not be read. */
  readonly kubernetes: KubernetesObjects | Fault;
  /** Members and talosconfig nodes that are left out, each with the reason. */
  readonly skipped: readonly string[];
}

interface SurveyPorts {
  readonly talos: WithTalos;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Finds the members of a cluster through the endpoints of a talosconfig, and reads each one that responds. It only reads.
 * Faults: `rack/no-control-plane-read`, `talos/secrets-invalid`.
 */
export async function surveyCluster(
  { endpoints, nodes }: Pick<TalosLogin, 'endpoints' | 'nodes'>,
  ports: SurveyPorts,
  onProgress?: OnProgress,
): Promise<ClusterSurvey> {
  const read = (target: HostPort) =>
    ports.talos(target, (client) => readLiveMachine(client, target.address)).catch(asFault);
  const targets = [
    ...new Map([...endpoints, ...nodes.map(parseEndpoint)].map((one) => [JSON.stringify(one), one])).values(),
  ];
  const named = await queryEach(targets, async (target) => ({ target, result: await read(target) }));
  const live = named.flatMap(({ target, result }) => (result instanceof Fault ? [] : { target, machine: result }));
  const controlPlanes = live.filter(({ machine }) => machine.facts.role === 'controlplane');
  const first = controlPlanes[0]?.machine;
  if (first === undefined)
    throw noControlPlane({
      reasons: named.map(({ result }) => (result instanceof Fault ? result.message : `${result.address} is a worker`)),
    });

  const vips = controlPlanes.flatMap(({ machine }) => machine.facts.vips);
  const { kubernetes, reports } = await readMembership(first, controlPlanes, ports);
  // An endpoint may be a VIP, a DNS name or a load balancer, and not an address of the machine that answered.
  const isOwnAddress = (machine: LiveMachine) => !vips.includes(machine.address) && holds(machine, machine.address);
  const machines = new Map(live.flatMap(({ machine }) => (isOwnAddress(machine) ? [[machine.name, machine]] : [])));
  const members = mergeMembers([...reports, ...live.map(({ machine }) => memberOf(machine))], vips);
  const missing = members.filter(({ name }) => !machines.has(name));
  const unread: UnreadMachine[] = [];
  for (const found of await queryEach(missing, (member) => findMember(member, read), onProgress)) {
    if ('reason' in found) unread.push(found);
    else if (!machines.has(found.name)) machines.set(found.name, found);
  }
  const [head, ...others] = [...machines.values()].toSorted(byRoleAndName);
  if (head?.facts.role !== 'controlplane') throw noControlPlane({ reasons: unread.map(({ reason }) => reason) });
  const failures = named.flatMap(({ target, result }) => (result instanceof Fault ? { target, result } : []));
  return { machines: [head, ...others], kubernetes, ...sortOutUnread(unread, [head, ...others], { failures, vips }) };
}

async function readMembership(
  first: LiveMachine,
  controlPlanes: readonly { readonly target: HostPort; readonly machine: LiveMachine }[],
  ports: SurveyPorts,
): Promise<{ kubernetes: ClusterSurvey['kubernetes']; reports: Member[] }> {
  const serverOf = ({ address, facts }: LiveMachine) =>
    `https://${address.includes(':') ? `[${address}]` : address}:${facts.apiPort}`;
  const servers = [...controlPlanes.map(({ machine }) => serverOf(machine)), first.facts.endpoint ?? []].flat();
  const queryTalos = (query: (client: TalosClient) => Promise<Member[]>) =>
    queryAny(controlPlanes, ({ target }) => ports.talos(target, query)).catch(asFault);
  const [kubernetes, ...lists] = await Promise.all([
    readKubernetes([serverOf(first), ...servers], secretsFromConfig(first.config), ports).catch(asFault),
    queryTalos(async (client) => (await client.etcdMembers()).map(memberOfEtcd)),
    queryTalos(readDiscoveredMembers),
  ]);
  const nodes = kubernetes instanceof Fault ? [] : kubernetes.nodes.map(memberOfNode);
  return { kubernetes, reports: [nodes, ...lists].flatMap((list) => (list instanceof Fault ? [] : list)) };
}

async function findMember(
  member: Member,
  read: (target: HostPort) => Promise<LiveMachine | Fault>,
): Promise<LiveMachine | UnreadMachine> {
  const reasons: string[] = [];
  for (const address of member.addresses) {
    const result = await read({ address });
    if (!(result instanceof Fault)) return result;
    reasons.push(result.message);
  }
  return { ...member, reason: reasons[0] ?? 'it has no IPv4 address' };
}

/** An entry needs an address of its own. Without one, a member is a leftover or another name of a machine that was read. */
function sortOutUnread(
  candidates: readonly UnreadMachine[],
  machines: readonly LiveMachine[],
  { failures, vips }: { failures: readonly { target: HostPort; result: Fault }[]; vips: readonly string[] },
): Pick<ClusterSurvey, 'unread' | 'skipped'> {
  const unread: UnreadMachine[] = [];
  const skipped: string[] = [];
  const isTaken = (address: string) =>
    vips.includes(address) ||
    machines.some((one) => holds(one, address)) ||
    unread.some(({ addresses }) => addresses.includes(address));
  for (const one of candidates.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))) {
    if (one.addresses.length === 0) skipped.push(`${one.name}: ${one.reason}`);
    else if (!one.addresses.some(isTaken)) unread.push(one);
  }
  for (const { target, result } of failures)
    if (!isTaken(target.address)) skipped.push(`${target.address}: ${result.message}`);
  return { unread, skipped };
}

const addressesOf = ({ observation }: LiveMachine): string[] =>
  observation.addresses.map(({ cidr }) => cidr.replace(/\/.*/, ''));
const holds = (machine: LiveMachine, address: string): boolean => addressesOf(machine).includes(address);
const memberOf = (machine: LiveMachine): Member => ({
  name: machine.name,
  role: machine.facts.role,
  addresses: addressesOf(machine),
});

const byRoleAndName = (one: LiveMachine, other: LiveMachine): number =>
  one.facts.role.localeCompare(other.facts.role) || one.name.localeCompare(other.name, 'en', { numeric: true });

function asFault(thrown: unknown): Fault {
  const fault = faultFrom(thrown);
  if (fault.kind === 'bug') throw fault;
  return fault;
}
