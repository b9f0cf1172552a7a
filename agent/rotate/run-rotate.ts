import type { ExitCode } from '../../core/fault.ts';
import type { Millis } from '../../core/values/millis.ts';
import { noCluster } from '../../rack/access/cluster-access.ts';
import { caNames, rotationUnfinished } from '../../rack/memory/secrets/ca-rotation.ts';
import type { Approval } from '../../rack/run/approve-plan.ts';
import { installedMachines } from '../../rack/run/installed-machines.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../rack/run/open-rack.ts';
import { operate } from '../../rack/run/operate.ts';
import { proposeSteps } from '../../rack/run/propose-steps.ts';
import { type RackJob, runOnRack } from '../../rack/run/run-on-rack.ts';
import type { RotatableCa } from '../../talos/index.ts';
import { inspectMachines } from '../upgrade/talos/inspect-machines.ts';
import { upgradeOrder } from '../upgrade/talos/upgrade-order.ts';
import { rotationPlan } from './rotation-plan.ts';

export interface RotateOptions extends RackOptions {
  readonly authority: RotatableCa;
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

const warnings = {
  osCa: 'Every other talosconfig for this cluster will stop working. An old copy of the encrypted secrets will no longer give access to the Talos API, but its other CAs and tokens stay valid.',
  kubernetesCa:
    'Every other kubeconfig for this cluster will stop working. API servers and kubelets restart three times, one at a time. After the first round the run stops until you have restarted the pods.',
};

/** Rotates the Talos or Kubernetes CA of a running cluster. Never throws. */
export const runRotate = (options: RotateOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, rotate);

const membersOf = (rack: OpenRack) => upgradeOrder(installedMachines(rack, []), { leader: undefined });

const rotate = ({ authority, approval, answerTimeout, rackFile: { spec }, emit }: RotateOptions): RackJob =>
  operate({
    servesBoots: 'never',
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      const rotating = (await rack.secrets.rotation())?.authority ?? authority;
      if (rotating !== authority) throw rotationUnfinished({ authority: rotating });
      return rotationPlan(rack, authority, membersOf(rack));
    },
    async propose(rack) {
      const machines = membersOf(rack);
      // Name every machine, so that a locked one is refused instead of skipped.
      const seen = await inspectMachines(rack, { only: machines.map(({ name }) => name), answerTimeout });
      if ('early' in seen) return seen;
      const plan = rotationPlan(rack, authority, machines);
      const done = `all machines use the new ${caNames[authority]} CA and reject the old one. Back up ${rack.secrets.path} again`;
      return {
        ...(await proposeSteps(rack, plan, { machines, approval, done })),
        async ensureReady() {
          emit({ type: 'plan.doubted', reason: warnings[authority] });
          return undefined;
        },
      };
    },
  });
