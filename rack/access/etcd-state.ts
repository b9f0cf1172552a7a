import { Fault } from '../../core/fault.ts';
import { describePull, isBootstrapRequested, type TalosClient } from '../../talos/index.ts';

/** The state of etcd on one control plane. */
export type EtcdView =
  /**
   * etcd has no data. `isBootstrapping`: bootstrap was requested and is in progress; requesting it again would abort that.
   * `says`: what is delaying it, if known.
   */
  | { readonly kind: 'waiting'; readonly isBootstrapping?: boolean; readonly says?: string }
  | { readonly kind: 'member'; readonly members: readonly EtcdMember[] }
  /** The state cannot be determined yet. */
  | { readonly kind: 'unclear'; readonly reason: string };

export interface EtcdMember {
  readonly hostname: string;
  readonly isLearner: boolean;
}

/**
 * Reads the state of etcd on one control plane. It queries only the local member, because reaching the others depends
 * on addresses that may not be up yet. Talos reports Preparing while etcd waits to be bootstrapped or to join.
 */
export async function readEtcdState(
  client: Pick<TalosClient, 'services' | 'etcdMembers' | 'listFiles' | 'dmesg'>,
  signal: AbortSignal,
): Promise<EtcdView> {
  const etcd = (await client.services({ signal })).find((service) => service.id === 'etcd');
  if (etcd === undefined) return { kind: 'unclear', reason: 'etcd has not started yet' };
  if (etcd.state === 'Failed' && (await findEtcdData(client, signal)) === 'none') {
    return { kind: 'waiting', says: `service failed: ${etcd.lastMessage}` };
  }
  if (etcd.state === 'Preparing') {
    // A rebooting member is also Preparing. Its data distinguishes it from one that is waiting for bootstrap.
    const data = await findEtcdData(client, signal);
    if (data === 'none') {
      const says = await describePull(client, 'etcd', { signal });
      const isBootstrapping = await isBootstrapRequested(client, { signal });
      return { kind: 'waiting', isBootstrapping, ...(says === undefined ? {} : { says }) };
    }
    const reason = data === 'some' ? 'and has a data directory' : `and its data directory cannot be read: ${data.why}`;
    return { kind: 'unclear', reason: `etcd is Preparing ${reason}` };
  }
  if (etcd.state !== 'Running')
    return {
      kind: 'unclear',
      reason: `etcd is ${etcd.state}${etcd.lastMessage === '' ? '' : `: ${etcd.lastMessage}`}`,
    };
  const members = await client.etcdMembers({ signal, local: true });
  if (members.length === 0) return { kind: 'unclear', reason: 'etcd is running but lists no members' };
  return { kind: 'member', members };
}

/** A machine's etcd membership, as reported by the machine itself. */
export type EtcdMembership =
  | { readonly kind: 'member'; readonly id: bigint }
  /** It is not a control plane, or its etcd has no data. */
  | { readonly kind: 'none' }
  | { readonly kind: 'unclear'; readonly reason: string };

/** Queries a machine for its etcd member id. Talos on a worker reports the call as unsupported. */
export async function readEtcdMembership(
  client: Pick<TalosClient, 'etcdStatus' | 'listFiles'>,
  signal: AbortSignal,
): Promise<EtcdMembership> {
  try {
    const { memberId: id } = await client.etcdStatus({ signal });
    return { kind: 'member', id };
  } catch (thrown) {
    if (!(thrown instanceof Fault)) throw thrown;
    if (thrown.code === 'talos/not-supported') return { kind: 'none' };
    if (thrown.kind !== 'environment') throw thrown;
    return (await findEtcdData(client, signal)) === 'none'
      ? { kind: 'none' }
      : { kind: 'unclear', reason: thrown.message };
  }
}

/**
 * Checks whether the etcd data directory has contents. Only an empty or missing directory counts as `none`: Talos 1.11
 * and later can always list files once configured, so any other response proves nothing. Talos reports a missing
 * directory with the kernel's error text, not with a specific status code.
 */
export async function findEtcdData(
  client: Pick<TalosClient, 'listFiles'>,
  signal: AbortSignal,
): Promise<'none' | 'some' | { readonly why: string }> {
  try {
    let why: string | undefined;
    for await (const { relativePath, error } of client.listFiles({ root: '/var/lib/etcd' }, { signal })) {
      if (!['', '.'].includes(relativePath)) return 'some';
      if (error !== undefined && !isMissing(error)) why = error;
    }
    return why === undefined ? 'none' : { why };
  } catch (thrown) {
    if (!(thrown instanceof Fault)) throw thrown;
    if (thrown.code === 'talos/not-found' || (thrown.code === 'talos/failed' && isMissing(thrown.message)))
      return 'none';
    if (/^talos\/(not-supported|forbidden|failed)$/.test(thrown.code)) return { why: thrown.message };
    throw thrown;
  }
}

const isMissing = (text: string) => /no such file or directory/.test(text);
