import type { ExitCode } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/choosing/ensure-machine.ts';
import { type Approval, askApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate, type Proposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { endingOf, isKubernetesThere } from '../../disruption/without-kubernetes.ts';
import type { ResetOptions } from '../reset/run-reset.ts';
import { othersWellGate } from './etcd-gates.ts';
import { findFence } from './fence.ts';
import { notNow } from './not-now.ts';
import { removeDeadPlan } from './remove-dead-plan.ts';
import { removeDeadSite } from './remove-dead-site.ts';

/** A machine that will never answer again, out of the cluster; it may leave the rack file then. Never throws. */
export const runRemoveDead = (options: ResetOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, removeDead);

const removeDead = ({ rackFile, machine: name, approval }: ResetOptions): RackJob =>
  operate({
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: rackFile.spec.name });
      return removeDeadPlan(removeDeadSite(rack, ensureMachine(rackFile.spec, name), { isKubeThere: true }));
    },
    propose: (rack) => proposeRemoveDead(rack, ensureMachine(rackFile.spec, name), { approval }),
  });

/** A silent machine out of etcd and Kubernetes. Its silence is proven before anybody is asked, and once more after that. */
export async function proposeRemoveDead(
  rack: OpenRack,
  entry: MachineSpec,
  { approval }: { readonly approval: Approval },
): Promise<Proposal<'flags' | 'prompt'>> {
  const { emit, stop, rackFile, gateOverrides } = rack.options;
  const { name } = entry;
  const isKubeThere = await isKubernetesThere(rack);
  const fence = await findFence(rack, entry);
  const planNow = () => removeDeadPlan(removeDeadSite(rack, entry, { isKubeThere, fence }));
  const plan = planNow();
  const spec = { ...rackFile.spec, machines: [entry] };
  const view = await viewPlan(
    { spec, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    plan,
  );
  return {
    view,
    async ensureReady() {
      // Without a majority of etcd Kubernetes does not answer either, so etcd comes first.
      const leave = plan.find(({ id }) => id === `leave-etcd/${name}`);
      const leaving = await leave?.check({ uncertain: false, confirmed: false }, stop);
      if (leaving?.kind === 'blocked') throw notNow({ name, why: leaving.reason });
      const othersWell = othersWellGate(name, removeDeadSite(rack, entry, { isKubeThere }).etcd.ask);
      const answer = gateOverrides?.has(othersWell.id) ? undefined : await othersWell.check(undefined, stop);
      if (answer?.kind === 'stop') throw answer.fault;
      return outcomeOf(await rack.execute(plan.filter(({ id }) => id === `silent/${name}`)));
    },
    ask() {
      if (fence !== undefined) return askApproval(view, [], approval);
      emit({ type: 'plan.doubted', reason: onlyAPerson(name) });
      return askApproval(view, [name], approval, 'gives up');
    },
    assumed: 'flags',
    // Its silence is proven anew: the answer may have taken long.
    plan: planNow,
    ...endingOf(rack, {
      name,
      what: `${name} is out of the cluster; its disk was not touched: wipe it before it is used again`,
      isKubeThere,
    }),
  };
}

const onlyAPerson = (name: string) =>
  `Only a person can know that ${name} is switched off and stays so. If it still runs, its pods run twice and may write the same volumes.`;
