import { Fault } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import { type MachineStage, probeTalosMode, readMacs, readStage, type TalosClient } from '../../talos/index.ts';
import {
  type EtcdMemberView,
  isNoResponse,
  isTimeout,
  type MachineFacts,
  type Observation,
  responseOf,
} from './cluster-facts.ts';
import type { Observe } from './observe.ts';

interface MachineReader {
  readonly talos: ClusterAccess['talos'];
  readonly observe: Observe;
  readonly clock: Pick<Clock, 'sleep'>;
}

/** Twice etcd's election timeout, the longest that a member waits before it calls an election. */
const electionTime: Millis = seconds(2);

/** Reads a machine's stage and, on a control plane, its etcd member. `needsMacs`: a removed machine might respond. */
export async function readMachineFacts(
  entry: MachineSpec,
  { needsMacs }: { readonly needsMacs: boolean },
  reader: MachineReader,
): Promise<MachineFacts> {
  const { name, role, address } = entry;
  const [own, member] = await Promise.all([
    reader.observe((signal) =>
      reader.talos(entry, async (client) => {
        const talos = await readStageOf(entry, client, signal);
        return needsMacs && talos.stage !== 'maintenance'
          ? { talos, macs: await readMacs(client, { signal }) }
          : { talos };
      }),
    ),
    role === 'controlplane' ? readEtcd(entry, reader) : undefined,
  ]);
  const etcd = isTimeout(member) && !isNoResponse(own) ? ((await findEtcdStopped(entry, reader)) ?? member) : member;
  return { name, role, address, ...(isNoResponse(own) ? { talos: own } : own), ...(etcd && { etcd }) };
}

/**
 * Reads the machine's stage. A foreign certificate may mean maintenance mode or another cluster, so the mode is probed.
 */
async function readStageOf({ address }: MachineSpec, client: TalosClient, signal: AbortSignal): Promise<MachineStage> {
  try {
    return await readStage(client, { signal });
  } catch (thrown) {
    const isForeign = thrown instanceof Fault && thrown.code === 'talos/foreign-certificate';
    // The probe cannot be proxied, so its failure says nothing.
    const mode = isForeign ? await probeTalosMode({ address }, { signal }).catch(() => undefined) : undefined;
    if (mode !== 'maintenance') throw thrown;
    return { stage: 'maintenance', isReady: false, unmetConditions: [], version: '' };
  }
}

/**
 * Reads one member's status. The member list is skipped without a leader, where the request hangs for 14 s. If the list
 * is late, the member's own status is still used.
 */
async function readEtcd(
  entry: MachineSpec,
  { talos, observe, clock }: MachineReader,
): Promise<Observation<EtcdMemberView>> {
  const readStatus = () => observe((signal) => talos(entry, (client) => client.etcdStatus({ signal })));
  let status = await readStatus();
  if (isNoResponse(status)) return status;
  if (status.leader === undefined) {
    await clock.sleep(electionTime);
    status = await readStatus();
    if (isNoResponse(status)) return status;
  }
  const { memberId: id, leader, errors } = status;
  if (leader === undefined) return { id, hasLeader: false, errors };
  const members = await observe((signal) => talos(entry, (client) => client.etcdMembers({ signal, local: true })));
  return { id, hasLeader: true, errors, ...(isNoResponse(members) ? {} : { members }) };
}

/** Talos reports a timeout both for a slow etcd and for one that is not running. The service state tells them apart. */
async function findEtcdStopped(
  entry: MachineSpec,
  { talos, observe }: MachineReader,
): Promise<Observation<EtcdMemberView> | undefined> {
  const services = responseOf(await observe((signal) => talos(entry, (client) => client.services({ signal }))));
  if (services === undefined) return undefined;
  const state = services.find(({ id }) => id === 'etcd')?.state ?? 'not started';
  return state === 'Running' ? undefined : { failure: 'refusal', silence: `the etcd service is ${state}` };
}
