import { blocked, done, type Step } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../../../../rack/machines/choosing/ensure-machine.ts';
import { ensureSwitched } from '../../../../rack/power/ensure-switched.ts';
import { switchOn } from '../../../../rack/power/switch-on.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { bringBackStepId, startsWithin } from '../../looking/look-at-switches.ts';
import type { RecoveryCase, RecoveryFacts } from '../../recovery-case.ts';
import { quorumLost } from './quorum-lost.ts';

/** While etcd has its majority a machine may be off on purpose. One that was just switched on is not dead, majority or not. */
function awaited(facts: RecoveryFacts) {
  const isNeeded = quorumLost.find(facts) !== undefined;
  return [...(facts.switches ?? [])].filter(([, state]) => state === 'starting' || (state === 'off' && isNeeded));
}

/** The majority of etcd is away, and some of it has only lost its power: that is brought back before anything is given up. */
export const controlPlanesOff: RecoveryCase = {
  kind: 'control-planes-off',
  find(facts) {
    const those = awaited(facts);
    if (those.length === 0) return undefined;
    return {
      says: `etcd misses ${those.map(([name]) => name).join(', ')} for want of power: a member that returns loses nothing`,
      evidence: those.map(
        ([name, state]) =>
          `${name}: ${state === 'off' ? 'its switch says off' : 'it was switched on, and does not vote yet'}`,
      ),
    };
  },
  async recover(rack, _finding, { approval }, facts) {
    const machines = awaited(facts).map(([name]) => ensureMachine(rack.options.rackFile.spec, name));
    const plan = (await Promise.all(machines.map((entry) => bringBack(rack, entry)))).flat();
    const proposal = await proposeSteps(rack, plan, { machines, approval, done: 'etcd has its majority again' });
    return runProposal(rack, { ...proposal, next: 'rackwright status' });
  },
};

async function bringBack(rack: OpenRack, entry: MachineSpec): Promise<readonly Step[]> {
  const { name } = entry;
  const power = ensureSwitched(entry, await rack.power(entry));
  const on = { ...switchOn({ entry, power, after: [], clock: rack.ports.clock }), id: bringBackStepId(name) };
  const votes: Step = {
    id: `votes-again/${name}`,
    title: `etcd on ${name} knows a leader`,
    machine: name,
    after: [on.id],
    timeout: startsWithin,
    async check(_past, signal) {
      const { leader } = await rack.cluster.talos(entry, (client) => client.etcdStatus({ signal }));
      return leader === undefined ? blocked('knows no leader') : done;
    },
  };
  return [on, votes];
}
