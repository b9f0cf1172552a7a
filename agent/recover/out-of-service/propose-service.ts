import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Approval, askApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { volumesAfterReturn } from '../../disruption/volumes/volumes-after-return.ts';
import { backUpFirst } from '../../etcd/backup/back-up-first.ts';
import { findFence } from '../../node/remove-dead/fence.ts';
import { proveSilent, stillSilentGate } from '../../node/remove-dead/prove-silent.ts';
import { removeDeadSite } from '../../node/remove-dead/remove-dead-site.ts';
import { putBackInService, rememberedBootOf, takeOutOfService, volumesLeave } from './take-out-of-service.ts';

interface Wish {
  readonly approval: Approval;
}

/** Pods and volumes of a dead machine to others. It stays a node, and may come back. */
export async function proposeOutOfService(rack: OpenRack, entry: MachineSpec, { approval }: Wish) {
  const { name } = entry;
  const { kube } = rack.cluster;
  const fence = await findFence(rack, entry);
  const planNow = (): Plan => {
    const { silence, backup } = removeDeadSite(rack, entry, { isKubeThere: true });
    return inSequence([
      proveSilent({ ...silence, name }),
      ...(fence === undefined ? [] : [fence.step([])]),
      backUpFirst({ ...backup, after: [] }),
      {
        ...takeOutOfService(name, kube, []),
        gates: [stillSilentGate({ ...silence, name }), ...(fence === undefined ? [] : [fence.gate])],
      },
      volumesLeave(name, kube, []),
    ]);
  };
  const plan = planNow();
  const view = await viewOf(rack, entry, plan);
  return {
    view,
    // Kubernetes detaches by force then: whoever still writes would write beside the next one.
    ensureReady: async () => outcomeOf(await rack.execute(plan.slice(0, 1))),
    ask() {
      if (fence !== undefined) return askApproval(view, [], approval);
      const reason = `Only a person can know that ${name} is switched off. If it still runs, it goes on writing volumes that another machine opens now.`;
      rack.options.emit({ type: 'plan.doubted', reason });
      return askApproval(view, [name], approval, 'takes pods and volumes from');
    },
    assumed: 'flags',
    plan: planNow,
    done: `pods and volumes of ${name} may run elsewhere; when it is back, or stays away for long, run rackwright recover again`,
  } satisfies Proposal<'flags' | 'prompt'>;
}

/** A machine that was out of service, and has booted since, gets pods again. */
export async function proposeInService(rack: OpenRack, entry: MachineSpec, { approval }: Wish) {
  const { name } = entry;
  const rememberedBoot = () => rememberedBootOf(rack.journal, name);
  const { kube } = rack.cluster;
  const back = putBackInService(name, kube, { rememberedBoot });
  const plan = [back, ...volumesAfterReturn(name, { ...rack.options.rackFile, kube }, [back.id])];
  const view = await viewOf(rack, entry, plan);
  return {
    view,
    ask: () => askApproval(view, [], approval),
    assumed: 'flags',
    plan: () => plan,
    done: `${name} is in service again`,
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
