import type { ExitCode } from '../../core/fault.ts';
import type { Millis } from '../../core/values/millis.ts';
import { noCluster } from '../../rack/access/cluster-access.ts';
import { authorityWords, rotationUnfinished } from '../../rack/memory/sealed/ca-rotation.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import { installedMachines } from '../../rack/run/installed-machines.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../rack/run/open-rack.ts';
import { operate } from '../../rack/run/operate.ts';
import { proposeSteps } from '../../rack/run/propose-steps.ts';
import { type RackJob, runOnRack } from '../../rack/run/run-on-rack.ts';
import type { RotatedAuthority } from '../../talos/index.ts';
import { lookAtSystems } from '../upgrade/talos/look-at-systems.ts';
import { upgradeOrder } from '../upgrade/talos/upgrade-order.ts';
import { rotationPlan } from './rotation-plan.ts';

export interface RotateOptions extends RackOptions {
  readonly authority: RotatedAuthority;
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

const warnings = {
  osCa: 'Every other talosconfig of this cluster stops working. An old copy of its sealed keys opens Talos no more, but its other authorities and its tokens stay good.',
  kubernetesCa:
    'Every other kubeconfig of this cluster stops working. API servers and kubelets start anew three times, one after another. After the first time the run stops until you have started pods anew.',
};

/** The cluster gets another certificate authority of Talos or of Kubernetes, while it runs. Never throws. */
export const runRotate = (options: RotateOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, rotate);

const membersOf = (rack: OpenRack) => upgradeOrder(installedMachines(rack, []), { leader: undefined });

const rotate = ({ authority, approval, answerTimeout, rackFile: { spec }, emit }: RotateOptions): RackJob =>
  operate({
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      const begun = (await rack.secrets.rotation())?.authority ?? authority;
      if (begun !== authority) throw rotationUnfinished({ authority: begun });
      return rotationPlan(rack, authority, membersOf(rack));
    },
    async propose(rack) {
      const machines = membersOf(rack);
      // By their names: one that is locked is refused, and not left out.
      const seen = await lookAtSystems(rack, { only: machines.map(({ name }) => name), answerTimeout });
      if ('early' in seen) return seen;
      const plan = rotationPlan(rack, authority, machines);
      const done = `all machines have the new ${authorityWords[authority]} CA, and refuse the old one. Save ${rack.secrets.path} anew`;
      return {
        ...(await proposeSteps(rack, plan, { machines, approval, done })),
        async ensureReady() {
          emit({ type: 'plan.doubted', reason: warnings[authority] });
          return undefined;
        },
      };
    },
  });
