import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { ensureContent } from '../../../installer/bundle/rack-registry/ensure-content.ts';
import { restoreStepId } from '../../../rack/memory/etcd-restore.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { etcdPartitions } from '../../etcd/member/etcd-partitions.ts';
import { findFence } from '../../node/remove-dead/fence.ts';
import { isRemoved } from '../../node/replace/slot-of.ts';
import type { ControlPlaneStates } from './classify-control-planes.ts';
import { confirmLeaderless } from './confirm-leaderless.ts';
import { leaderlessGate, type RestoreInputs, restoreDeps } from './restore-deps.ts';
import { restorePlan } from './restore-plan.ts';
import { describeDataLoss } from './source/describe-data-loss.ts';
import { findRestoreSource } from './source/find-restore-source.ts';
import { findRunningWorkers, type RunningWorkers } from './workers/find-running-workers.ts';

type Survivors = Pick<RestoreInputs, 'living'> & Pick<ControlPlaneStates, 'dead'>;

/**
 * Proposes restoring etcd on the surviving control planes, from the backup with the highest revision. Fault
 * `agent/no-whole-backup`.
 */
export async function proposeRestore(
  rack: OpenRack,
  { living, dead }: Survivors,
  approval: Approval,
): Promise<Proposal<'flags' | 'prompt'>> {
  const { memory, options, ports } = rack;
  const { rackFile, readOnly, emit } = options;
  await ensureContent(rack, 'all', { bundleOnly: true });
  const { backup, identities } = await findRestoreSource(rack, living);
  const fenced = await fencesOf(rack, dead);
  const workers = await findRunningWorkers(rack);
  const planNow = () =>
    restorePlan(
      restoreDeps(rack, { living, dead: fenced, workers: workers.running, backup: backup?.path ?? '', identities }),
    );
  const plan = planNow();
  return {
    ...(await proposeSteps(rack, plan, {
      machines: [...living, ...dead],
      approval,
      partitions: await etcdPartitions(rack, living),
      losing: { names: [rackFile.spec.name], does: 'discards all changes since the backup in cluster' },
      done: `etcd was restored on ${living.map(({ name }) => name).join(', ')} to its state at ${backup?.content.knowsUntil ?? backup?.takenAt ?? ''}${staleWorkersNote(workers)}`,
    })),
    async ensureReady() {
      emit({ type: 'plan.doubted', reason: describeDataLoss(backup, ports.clock.now().getTime()) });
      if (dead.length > 0) emit({ type: 'plan.doubted', reason: powerOnFirstWarning(fenced) });
      // A dry run evaluates the same conditions once, without the waiting periods.
      if (readOnly) return undefined;
      // A machine that an earlier run removed is checked for unreachability only once, by the plan itself.
      const isNew = ({ id, machine = '' }: Step) => id.startsWith('silent/') && !isRemoved(rack, machine);
      const starting =
        living.length > dead.length ? [confirmLeaderless(leaderlessGate(rack, living), ports.clock)] : [];
      return outcomeOf(await rack.execute([...starting, ...plan.filter(isNew)]));
    },
    async plan(by) {
      if (!readOnly) await memory.restore.begin(`restore of ${backup?.path ?? ''}, approved by ${by}`);
      return planNow();
    },
    next: 'rackwright recover',
  };
}

/**
 * Proposes the rest of a restore whose bootstrap was already requested. Nothing more is wiped, so no name has to be
 * typed.
 */
export async function proposeRestOfRestore(
  rack: OpenRack,
  { living, dead }: Survivors,
  approval: Approval,
): Promise<Proposal<'flags' | 'prompt'>> {
  const isBootstrapRequested = rack.memory.restore.stage() === 'bootstrap-requested';
  const { backup, identities } = isBootstrapRequested
    ? await findRestoreSource(rack, [])
    : { backup: undefined, identities: [] };
  const fenced = await fencesOf(
    rack,
    dead.filter(({ name }) => isRemoved(rack, name)),
  );
  const workers = await findRunningWorkers(rack);
  const fullPlan = restorePlan(
    restoreDeps(rack, { living, dead: fenced, workers: workers.running, backup: backup?.path ?? '', identities }),
  );
  const rest = fullPlan.slice(fullPlan.findIndex(({ id }) => id === restoreStepId) + (isBootstrapRequested ? 0 : 1));
  const plan = rest.map((step) => ({ ...step, after: step.after.filter((id) => rest.some((one) => one.id === id)) }));
  const done = `etcd is restored, and the controllers are running again${staleWorkersNote(workers)}`;
  return { ...(await proposeSteps(rack, plan, { machines: living, approval, done })), next: 'rackwright recover' };
}

const staleWorkersNote = ({ unreachable }: RunningWorkers): string =>
  unreachable.length === 0
    ? ''
    : `. Reboot the unreachable workers if they are still running, to clear their API caches: ${unreachable.join(', ')}`;

const fencesOf = (rack: OpenRack, dead: readonly MachineSpec[]) =>
  Promise.all(dead.map(async (entry) => ({ entry, fence: await findFence(rack, entry) })));

/** Returns the steps that may run, as far as they are known before inspecting the machines. */
export function restoreSteps(rack: OpenRack): Plan {
  const [first, ...others] = rack.options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  if (first === undefined) return [];
  return restorePlan(restoreDeps(rack, { living: [first, ...others], dead: [], backup: '', identities: [] }));
}

function powerOnFirstWarning(dead: RestoreInputs['dead']): string {
  const names = dead.map(({ entry }) => entry.name).join(' or ');
  const unfenced = dead.flatMap(({ entry, fence }) => (fence === undefined ? [entry.name] : []));
  const first = `If at all possible, power on ${names} first: bringing a member back loses no data.`;
  if (unfenced.length === 0) return `${first} This plan fences (powers off) the unreachable control planes.`;
  return `${first} Continue only if ${unfenced.join(' and ')} will stay powered off: if the old members came back together, there would be two clusters.`;
}
