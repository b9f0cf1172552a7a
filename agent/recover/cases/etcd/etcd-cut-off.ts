import { type Millis, minutes } from '../../../../core/values/millis.ts';
import { ensureMachine } from '../../../../rack/machines/choosing/ensure-machine.ts';
import { runReboot } from '../../../power/reboot/run-reboot.ts';
import { told } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { ailment } from '../ailment.ts';
import { byHand } from '../by-hand.ts';
import { quorumLost } from './quorum-lost.ts';

/** An election is over by then, and a port of a switch forwards again. */
const patience: Millis = minutes(1);

/** A member that is well and does not reach the others. Taking it out would mend nothing; a boot mends what is wrong on its side. */
export const etcdCutOff: RecoveryCase = ailment({
  kind: 'etcd-cut-off',
  seenBy: ({ etcd }, facts) =>
    told(etcd)?.hasLeader === false && (etcdMembership(facts).hasLeader || quorumLost.find(facts) === undefined)
      ? 'its etcd answers, and knows no leader'
      : undefined,
  says: 'does not reach the other members of etcd, or they are choosing a leader just now',
  async recover(rack, { machine = '', says }, wish, facts) {
    const { emit, pause, stop, rackFile } = rack.options;
    const remedy = `Let ${machine} and the other control planes reach each other on TCP port 2380: it catches up by itself. talosctl logs etcd names whom it misses.`;
    if (!etcdMembership(facts).hasLeader) throw byHand({ says, remedy });
    emit({
      type: 'plan.doubted',
      reason: `It is given a minute. No boot helps against a switch or a firewall. ${remedy}`,
    });
    await rack.ports.clock.sleep(patience, pause);
    if (pause.aborted) return { kind: 'interrupted' };
    const entry = ensureMachine(rackFile.spec, machine);
    const { leader } = await rack.cluster.talos(entry, (client) => client.etcdStatus({ signal: stop }));
    return leader === undefined
      ? runReboot(rack, machine, wish)
      : { kind: 'done', what: `${machine} knows a leader again` };
  },
});
