import { blocked, done, type Step, todo } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../../rack/machines/choosing/ensure-machine.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { handOver } from '../../../disruption/forfeit-leadership.ts';
import { etcdLeader } from '../../../upgrade/talos/upgrade-site.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { ailment } from '../ailment.ts';
import { byHand } from '../by-hand.ts';

/** Once or twice is a defragmentation, or an image that is unpacked. */
const tooOften = 3;

/** The disk of a member is too slow. While it leads every write waits for it, so another one leads; the disk is for a person. */
export const etcdSlow: RecoveryCase = ailment({
  kind: 'etcd-slow',
  seenBy({ name }, { slowSyncs }) {
    const waits = slowSyncs?.get(name) ?? [];
    return waits.length < tooOften
      ? undefined
      : `etcd has waited for its disk ${waits.length} times in ten minutes, last for ${waits.at(-1) ?? ''}`;
  },
  says: 'has a disk that is too slow for etcd',
  async recover(rack, { machine = '', says }, { approval }, { slowSyncs = new Map<string, readonly string[]>() }) {
    const slow = [...slowSyncs].filter(([, waits]) => waits.length >= tooOften).map(([name]) => name);
    const leader = (await etcdLeader(rack)) ?? '';
    const remedy = `Move what else writes to the system disk of ${slow.join(', ')} elsewhere, or exchange it: rackwright describe machine ${machine} names it`;
    if (!slow.includes(leader) || slow.length === slowSyncs.size) throw byHand({ says, remedy });
    const entry = ensureMachine(rack.options.rackFile.spec, leader);
    const wish = { machines: [entry], approval, done: `${leader} leads etcd no more. ${remedy}` };
    return runProposal(rack, await proposeSteps(rack, [stepDown(entry, rack.cluster)], wish));
  },
});

const stepDown = (entry: MachineSpec, { talos }: ClusterAccess): Step => ({
  id: `step-down/${entry.name}`,
  title: `Another member than ${entry.name} leads etcd`,
  machine: entry.name,
  after: [],
  timeout: minutes(2),
  async check(_past, signal) {
    const { leader, memberId } = await talos(entry, (client) => client.etcdStatus({ signal }));
    if (leader === undefined) return blocked('knows no leader');
    return leader === memberId ? todo('leads') : done;
  },
  apply: (_found, signal) => talos(entry, (client) => handOver(client, signal)),
});
