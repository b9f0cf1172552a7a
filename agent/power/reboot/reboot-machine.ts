import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../rack/machines/matching/find-machine.ts';
import { readBootEntries } from '../../../talos/index.ts';
import { forfeitEtcdLeadership } from '../../disruption/forfeit-leadership.ts';
import type { ShutdownState } from '../../disruption/gates/shutdown-gates.ts';
import { ensureSameMachine } from '../../etcd/member/ensure-same-machine.ts';
import { wipeEtcd } from '../../etcd/member/wipe-etcd.ts';

export const rebootStepId = (name: string) => `reboot/${name}`;

export interface RebootMachine {
  readonly entry: MachineSpec;
  readonly find: FindMachine;
  readonly talos: ClusterAccess['talos'];
  readonly gates: readonly Gate<ShutdownState>[];
  /** Whether to wipe the partition with the etcd data during the reboot. */
  readonly wipesEtcdData: boolean;
}

/** Step that reboots a node. It is done once the boot ID differs from the one recorded with the request. */
export const rebootMachine = ({ entry, find, talos, gates, wipesEtcdData }: RebootMachine): Step =>
  defineStep<ShutdownState>({
    id: rebootStepId(entry.name),
    title: `Reboot ${entry.name}${wipesEtcdData ? ' and wipe its etcd data' : ''}`,
    machine: entry.name,
    after: [],
    timeout: minutes(30),
    once: true,
    gates,
    async check({ confirmed, uncertain, memory }, signal) {
      if (confirmed) return done;
      const observation = await find(entry, signal);
      const { stage, bootMark } = observation;
      if (uncertain && memory?.['bootMark'] !== bootMark) return done;
      if (stage !== 'running' && stage !== 'booting') return blocked(stage);
      const entries = await talos(entry, (client) => readBootEntries(client, { signal }));
      return todo('has not rebooted yet', {
        found: { observation, entries, isWritten: false },
        memory: { bootMark },
        untouched: true,
      });
    },
    apply: ({ observation }, signal) =>
      talos(entry, async (client) => {
        if (wipesEtcdData) return wipeEtcd(client, observation, signal);
        await ensureSameMachine(client, observation, signal);
        if (entry.role === 'controlplane') await forfeitEtcdLeadership(client, signal);
        await client.reboot('DEFAULT', { signal });
      }),
  });
