import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { checkApi } from '../../../installer/steps/check-kubernetes.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { waitForVotingMember } from '../../etcd/member/wait-for-voting-member.ts';
import { type ConfirmUnreachableOptions, confirmUnreachable } from '../../node/remove-dead/confirm-unreachable.ts';
import type { Fence } from '../../node/remove-dead/fence.ts';
import { quarantineMachine } from '../../node/remove-dead/quarantine-machine.ts';
import { pauseControllers, resumeControllers } from './controllers/pause-controllers.ts';
import { type RestoreEtcd, restoreEtcd } from './restore-etcd.ts';
import { type WipeEtcdStepOptions, wipeEtcdStep } from './wipe-etcd-step.ts';

export interface RestoreDeps {
  /** etcd is bootstrapped on the first; the others join it. */
  readonly living: readonly [MachineSpec, ...MachineSpec[]];
  readonly dead: readonly {
    readonly silence: ConfirmUnreachableOptions;
    readonly fence?: Fence | undefined;
    readonly removed: { readonly isNoted: () => boolean; readonly note: () => Promise<void> };
  }[];
  /** Evaluated right before each wipe and before the bootstrap. */
  readonly gates: readonly Gate[];
  readonly empty: Pick<WipeEtcdStepOptions, 'find' | 'dataOf' | 'wipe'>;
  readonly restore: Pick<RestoreEtcd, 'queryEtcd' | 'begin'>;
  readonly etcdCluster: (entries: readonly MachineSpec[], signal: AbortSignal) => Promise<EtcdCluster>;
  readonly kube: UseKube;
  /** One step per running worker, which clears its API caches. */
  readonly workerRestarts: Plan;
  /** Evaluated before LINSTOR and Flux resume with the restored state. */
  readonly compared: readonly Gate[];
  /** For an air-gapped rack: fills the wiped registries again. */
  readonly loadRegistries?: (after: readonly string[]) => Step;
}

/**
 * Plan that restores etcd from a backup after permanent quorum loss. Unreachable members are fenced first, because two
 * that came back together would form the old cluster next to the new one. The bootstrap machine is wiped last. The
 * others then join automatically, one at a time.
 */
export function restorePlan({
  living,
  dead,
  gates,
  empty,
  restore,
  etcdCluster,
  kube,
  workerRestarts,
  compared,
  loadRegistries,
}: RestoreDeps): Plan {
  const [first, ...others] = living;
  const confirmSteps = dead.map(({ silence }) => confirmUnreachable(silence));
  const off = dead.flatMap(({ fence }) => fence?.step(confirmSteps.map(({ id }) => id)) ?? []);
  const away = [...confirmSteps, ...off].map(({ id }) => id);
  const noted = dead.map(({ silence, removed }) => quarantineMachine(silence.name, { ...removed, after: away }));
  const stillOff = dead.flatMap(({ fence }) => fence?.gate ?? []);
  const fenced = noted.map(({ id }) => id);
  const wipeStep = (entry: MachineSpec, after: readonly string[]) =>
    wipeEtcdStep({ ...empty, entry, after, gates: [...stillOff, ...gates] });
  const wiped = others.map((entry) => wipeStep(entry, fenced));
  const last = wipeStep(first, [...fenced, ...wiped.map(({ id }) => id)]);
  const bootstrapped = {
    ...restoreEtcd({ ...restore, entry: first, after: [last.id] }),
    gates: [...stillOff, ...gates],
  };
  const held = pauseControllers(kube, [bootstrapped.id]);
  const joined = others.map(({ name }) =>
    waitForVotingMember(name, { after: [bootstrapped.id], queryEtcd: (signal) => etcdCluster(living, signal) }),
  );
  const api = checkApi({ kube, after: [bootstrapped.id, ...joined.map(({ id }) => id)] });
  // One worker at a time, so that the replicas of a workload do not restart together.
  const restarted = workerRestarts.map((step, at) => ({
    ...step,
    after: at === 0 ? [held.id, api.id] : workerRestarts.slice(at - 1, at).map(({ id }) => id),
  }));
  const lastRestart = restarted.slice(-1).map(({ id }) => id);
  const loaded = loadRegistries === undefined ? [] : [loadRegistries([api.id])];
  const beforeResume = [held.id, api.id, ...lastRestart, ...loaded.map(({ id }) => id)];
  const released = { ...resumeControllers(kube, beforeResume), gates: compared };
  return [
    ...confirmSteps,
    ...off,
    ...noted,
    ...wiped,
    last,
    bootstrapped,
    held,
    ...joined,
    api,
    ...restarted,
    ...loaded,
    released,
  ];
}
