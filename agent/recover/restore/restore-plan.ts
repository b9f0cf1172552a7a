import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { checkApi } from '../../../installer/steps/check-kubernetes.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { joinMember } from '../../etcd/member/join-member.ts';
import type { Fence } from '../../node/remove-dead/fence.ts';
import { noteRemoved } from '../../node/remove-dead/note-removed.ts';
import { type ProveSilent, proveSilent } from '../../node/remove-dead/prove-silent.ts';
import { holdControllers, releaseControllers } from './controllers/hold-controllers.ts';
import { type EmptyEtcd, emptyEtcd } from './empty-etcd.ts';
import { type RestoreEtcd, restoreEtcd } from './restore-etcd.ts';

export interface RestoreSite {
  /** etcd is bootstrapped on the first; the others join it. */
  readonly living: readonly [MachineSpec, ...MachineSpec[]];
  readonly dead: readonly {
    readonly silence: ProveSilent;
    readonly fence?: Fence | undefined;
    readonly removed: { readonly isNoted: () => boolean; readonly note: () => Promise<void> };
  }[];
  /** Evaluated right before each wipe and before the bootstrap. */
  readonly gates: readonly Gate[];
  readonly empty: Pick<EmptyEtcd, 'find' | 'dataOf' | 'wipe'>;
  readonly restore: Pick<RestoreEtcd, 'askEtcd' | 'begin'>;
  readonly etcdCluster: (entries: readonly MachineSpec[], signal: AbortSignal) => Promise<EtcdCluster>;
  readonly kube: UseKube;
  /** Evaluated before LINSTOR and Flux resume with the restored state. */
  readonly compared: readonly Gate[];
}

/**
 * Plan that restores etcd from a backup after permanent quorum loss. Unreachable members are fenced first, because two
 * that came back together would form the old cluster next to the new one. The bootstrap machine is wiped last. The
 * others then join automatically, one at a time.
 */
export function restorePlan({ living, dead, gates, empty, restore, etcdCluster, kube, compared }: RestoreSite): Plan {
  const [first, ...others] = living;
  const silent = dead.map(({ silence }) => proveSilent(silence));
  const off = dead.flatMap(({ fence }) => fence?.step(silent.map(({ id }) => id)) ?? []);
  const away = [...silent, ...off].map(({ id }) => id);
  const noted = dead.map(({ silence, removed }) => noteRemoved(silence.name, { ...removed, after: away }));
  const stillOff = dead.flatMap(({ fence }) => fence?.gate ?? []);
  const fenced = noted.map(({ id }) => id);
  const give = (entry: MachineSpec, after: readonly string[]) =>
    emptyEtcd({ ...empty, entry, after, gates: [...stillOff, ...gates] });
  const emptied = others.map((entry) => give(entry, fenced));
  const last = give(first, [...fenced, ...emptied.map(({ id }) => id)]);
  const begun = { ...restoreEtcd({ ...restore, entry: first, after: [last.id] }), gates: [...stillOff, ...gates] };
  const held = holdControllers(kube, [begun.id]);
  const joined = others.map(({ name }) =>
    joinMember(name, { after: [begun.id], ask: (signal) => etcdCluster(living, signal) }),
  );
  const api = checkApi({ kube, after: [begun.id, ...joined.map(({ id }) => id)] });
  const released = { ...releaseControllers(kube, [held.id, api.id]), gates: compared };
  return [...silent, ...off, ...noted, ...emptied, last, begun, held, ...joined, api, released];
}
