import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { confirmUnreachable, stillUnreachableGate } from '../../node/remove-dead/confirm-unreachable.ts';
import { findFence } from '../../node/remove-dead/fence.ts';
import { removeDeadDeps } from '../../node/remove-dead/remove-dead-deps.ts';
import { putBackInService, recordedBootId, takeOutOfService, waitForVolumesDetached } from './take-out-of-service.ts';

interface ServicePolicy {
  readonly approval: Approval;
}

/**
 * Proposes taking a dead machine out of service, so that its pods and volumes can move. Its Node is kept, and it may
 * return.
 */
export async function proposeOutOfService(rack: OpenRack, entry: MachineSpec, { approval }: ServicePolicy) {
  const { name } = entry;
  const { kube } = rack.cluster;
  const fence = await findFence(rack, entry);
  const planNow = (): Plan => {
    const { silence, backup } = removeDeadDeps(rack, entry, { isKubeReachable: true });
    return inSequence([
      confirmUnreachable({ ...silence, name }),
      ...(fence === undefined ? [] : [fence.step([])]),
      backupStep({ ...backup, after: [] }),
      {
        ...takeOutOfService(name, kube, []),
        gates: [stillUnreachableGate({ ...silence, name }), ...(fence === undefined ? [] : [fence.gate])],
      },
      waitForVolumesDetached(name, kube, []),
    ]);
  };
  const plan = planNow();
  const view = await viewOf(rack, entry, plan);
  return {
    view,
    // Confirm unreachability first: Kubernetes force-detaches the volumes, so a machine that is still running would
    // write alongside the next user. With --yes the plan's own first step does that, so that a missing --confirm is
    // reported at once.
    ensureReady: async () => (approval.yes ? undefined : outcomeOf(await rack.execute(plan.slice(0, 1)))),
    approve() {
      if (fence !== undefined) return requestApproval(view, [], approval);
      const reason = `Cannot verify that ${name} is powered off: make sure of that yourself. If it is still running, it keeps writing to volumes that another machine will open.`;
      rack.options.emit({ type: 'plan.doubted', reason });
      return requestApproval(view, [name], approval, 'force-detaches pods and volumes from');
    },
    assumed: 'flags',
    plan: planNow,
    done: `the pods and volumes of ${name} can move to other nodes; run rackwright recover again when it is back, or if it stays down for long`,
  } satisfies Proposal<'flags' | 'prompt'>;
}

/** Proposes returning an out-of-service machine to service after it has rebooted. */
export async function proposeInService(rack: OpenRack, entry: MachineSpec, { approval }: ServicePolicy) {
  const { name } = entry;
  const rememberedBoot = () => recordedBootId(rack.journal, name);
  const { kube } = rack.cluster;
  const back = putBackInService(name, kube, { rememberedBoot });
  const plan = [back, ...checkVolumesAfterReboot(name, { ...rack.options.rackFile, kube }, [back.id])];
  const view = await viewOf(rack, entry, plan);
  return {
    view,
    approve: () => requestApproval(view, [], approval),
    assumed: 'flags',
    plan: () => plan,
    done: `${name} is back in service`,
  } satisfies Proposal<'flags' | 'prompt'>;
}

const viewOf = ({ options, watch }: OpenRack, entry: MachineSpec, plan: Plan) =>
  viewPlan(
    {
      ...{ spec: { ...options.rackFile.spec, machines: [entry] }, rack: watch.rack() },
      ...{ disks: new Map(), checks: [], blocked: new Map() },
    },
    plan,
  );
