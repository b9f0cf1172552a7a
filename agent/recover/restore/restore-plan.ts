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
  /** etcd begins anew on the first of them; the others join. */
  readonly living: readonly [MachineSpec, ...MachineSpec[]];
  readonly dead: readonly {
    readonly silence: ProveSilent;
    readonly fence?: Fence | undefined;
    readonly removed: { readonly isNoted: () => boolean; readonly note: () => Promise<void> };
  }[];
  /** Asked right before any data are given up, and before etcd begins anew. */
  readonly gates: readonly Gate[];
  readonly empty: Pick<EmptyEtcd, 'find' | 'dataOf' | 'wipe'>;
  readonly restore: Pick<RestoreEtcd, 'askEtcd' | 'begin'>;
  readonly etcdCluster: (entries: readonly MachineSpec[], signal: AbortSignal) => Promise<EtcdCluster>;
  readonly kube: UseKube;
  /** Before LINSTOR and Flux may act on what the backup knows. */
  readonly compared: readonly Gate[];
}

/**
 * etcd from a backup, where its majority is lost for good. Who is silent is fenced first: two of them that come back together would be
 * the old cluster again, beside the new one. The machine that begins anew gives up its data last. The others join one after another by themselves.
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
