import { blocked, done, type Step } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../../rack/machines/matching/ensure-machine.ts';
import { powerOnStep } from '../../../../rack/power/power-on.ts';
import { requirePowerControl } from '../../../../rack/power/require-power-control.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { bootTimeout, bringBackStepId } from '../../inspect/inspect-power-states.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';
import { quorumLost } from './quorum-lost.ts';

/**
 * Returns the control planes to wait for. One that is off counts only when quorum is lost, since it may be off on
 * purpose. One that was just powered on always counts.
 */
function awaited(facts: RecoveryFacts) {
  const isNeeded = quorumLost.find(facts) !== undefined;
  return [...(facts.switches ?? [])].filter(([, state]) => state === 'starting' || (state === 'off' && isNeeded));
}

/**
 * etcd has lost quorum, but some members are only powered off. They are powered on before anything destructive is
 * tried.
 */
export const controlPlanesOff: RecoveryCase = {
  kind: 'control-planes-off',
  find(facts) {
    const those = awaited(facts);
    if (those.length === 0) return undefined;
    return {
      says: `etcd members are down after a power-off (${those.map(([name]) => name).join(', ')}): bringing them back loses no data`,
      evidence: those.map(
        ([name, state]) =>
          `${name}: ${state === 'off' ? 'its power control reports off' : 'powered on, but not voting yet'}`,
      ),
    };
  },
  async recover(rack, _finding, { approval }, facts) {
    const machines = awaited(facts).map(([name]) => ensureMachine(rack.options.rackFile.spec, name));
    const plan = (await Promise.all(machines.map((entry) => powerOnSteps(rack, entry)))).flat();
    const proposal = await proposeSteps(rack, plan, { machines, approval, done: 'etcd has quorum again' });
    return runProposal(rack, { ...proposal, next: 'rackwright status' });
  },
};

async function powerOnSteps(rack: OpenRack, entry: MachineSpec): Promise<readonly Step[]> {
  const { name } = entry;
  const power = requirePowerControl(entry, await rack.power(entry));
  const on = { ...powerOnStep({ entry, power, after: [], clock: rack.ports.clock }), id: bringBackStepId(name) };
  const votes: Step = {
    id: `votes-again/${name}`,
    title: `Wait for etcd on ${name} to have a leader`,
    machine: name,
    after: [on.id],
    timeout: bootTimeout,
    async check(_past, signal) {
      const { leader } = await rack.cluster.talos(entry, (client) => client.etcdStatus({ signal }));
      return leader === undefined ? blocked('has no leader') : done;
    },
  };
  return [on, votes];
}
