import { type Millis, minutes } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { ensureMachine } from '../../../../rack/machines/matching/ensure-machine.ts';
import { runReboot } from '../../../power/reboot/run-reboot.ts';
import { responseOf } from '../../../status/cluster-facts.ts';
import { etcdMembership } from '../../../status/etcd-membership.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { manualRecovery } from '../manual-recovery.ts';
import { perMachineCase } from '../per-machine-case.ts';
import { quorumLost } from './quorum-lost.ts';

/** Long enough for a leader election, or for a switch port to start forwarding again. */
const reconnectTimeout: Millis = minutes(1);

/** A healthy member cannot reach the others. Removing it would fix nothing; a reboot fixes problems on its own side. */
export const etcdCutOff: RecoveryCase = perMachineCase({
  kind: 'etcd-cut-off',
  seenBy: ({ etcd }, facts) =>
    responseOf(etcd)?.hasLeader === false && (etcdMembership(facts).hasLeader || quorumLost.find(facts) === undefined)
      ? 'its etcd responds, but has no leader'
      : undefined,
  says: 'cannot reach the other etcd members, or a leader election is in progress',
  async recover(rack, { machine = '', says }, policy, facts) {
    const { emit, pause, stop, rackFile } = rack.options;
    const remedy = `Make sure that ${machine} and the other control planes can reach each other on TCP port 2380; it then catches up automatically. talosctl logs etcd shows which peers it cannot reach.`;
    if (!etcdMembership(facts).hasLeader) throw manualRecovery({ says, remedy });
    emit({
      type: 'plan.doubted',
      reason: `Waiting 1 minute for it to reconnect. A reboot will not fix a switch or firewall problem. ${remedy}`,
    });
    await rack.ports.clock.sleep(scaleTimeout(reconnectTimeout), pause);
    if (pause.aborted) return { kind: 'interrupted' };
    const entry = ensureMachine(rackFile.spec, machine);
    const { leader } = await rack.cluster.talos(entry, (client) => client.etcdStatus({ signal: stop }));
    return leader === undefined
      ? runReboot(rack, machine, policy)
      : { kind: 'done', what: `etcd on ${machine} has a leader again` };
  },
});
