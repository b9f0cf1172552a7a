import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import type { EtcdView } from '../../rack/access/etcd-state.ts';
import { bootstrapMachineGone, etcdElsewhere } from './installer-faults.ts';

export interface BootstrapEtcd {
  readonly controlPlanes: readonly MachineSpec[];
  readonly after: readonly string[];
  readonly queryEtcd: (entry: MachineSpec, signal: AbortSignal) => Promise<EtcdView>;
  readonly bootstrap: (entry: MachineSpec, signal: AbortSignal) => Promise<void>;
}

/**
 * Bootstraps etcd on one control plane, once in the life of the cluster. The machine is recorded before the call, and
 * only that machine is ever bootstrapped again. Talos refuses a second bootstrap of a machine with data, so two
 * clusters could only arise from two machines. Therefore every control plane must be reachable, and none may be an etcd
 * member, before the first call.
 */
export function bootstrapEtcd({ controlPlanes, after, queryEtcd, bootstrap }: BootstrapEtcd): Step {
  const [first] = controlPlanes;
  return defineStep<MachineSpec>({
    id: 'bootstrap-etcd',
    title: `Bootstrap etcd on ${first?.name ?? 'no machine'}`,
    ...(first === undefined ? {} : { machine: first.name }),
    after,
    timeout: minutes(15),
    once: true,
    async check(past, signal) {
      const views = await Promise.all(
        controlPlanes.map(async (entry) => ({ entry, view: await queryEtcd(entry, signal) })),
      );
      const other = views.find(({ view }) => view.kind === 'member');
      // A cluster that has members exists, even if the bootstrap machine has since been replaced.
      if (past.confirmed && other !== undefined) return done;
      const recorded = past.memory?.['machine'];
      const recordedEntry = controlPlanes.find((entry) => entry.name === recorded);
      if (recorded !== undefined && recordedEntry === undefined) {
        const unclear = views.find(({ view }) => view.kind === 'unclear');
        if (past.confirmed && unclear?.view.kind === 'unclear')
          return blocked(`${unclear.entry.name}: ${unclear.view.reason}`);
        throw bootstrapMachineGone({ machine: recorded });
      }
      const chosen = recordedEntry ?? first;
      if (chosen === undefined) return blocked('the rack file has no control plane');
      const own = views.find(({ entry }) => entry === chosen)?.view;
      if (own?.kind === 'member') return done;
      if (own?.kind === 'unclear') return blocked(`${chosen.name}: ${own.reason}`);
      if (other !== undefined && recorded === undefined) {
        throw etcdElsewhere({ machine: other.entry.name, chosen: chosen.name });
      }
      if (other !== undefined)
        return blocked(`etcd on ${chosen.name} is starting; ${other.entry.name} is already a member`);
      if (own?.isBootstrapping === true) return blocked(`etcd on ${chosen.name} is bootstrapping${because(own.says)}`);
      for (const { entry, view } of views) {
        if (view.kind === 'unclear') return blocked(`${entry.name}: ${view.reason}`);
        // Another client with the same credentials did this. A second bootstrap would create a second cluster.
        if (view.kind === 'waiting' && view.isBootstrapping === true)
          return blocked(`another client has bootstrapped etcd on ${entry.name}; ${chosen.name} is waiting to join`);
      }
      return todo(`etcd on ${chosen.name} is waiting for bootstrap${because(own?.says)}`, {
        found: chosen,
        memory: { machine: chosen.name },
        untouched: true,
      });
    },
    apply: bootstrap,
  });
}

const because = (message: string | undefined): string => (message === undefined ? '' : `: ${message}`);

/** Waits until all control planes are voting members of the same etcd cluster. */
export function joinEtcd({ controlPlanes, after, queryEtcd }: Omit<BootstrapEtcd, 'bootstrap'>): Step {
  return {
    id: 'join-etcd',
    title:
      controlPlanes.length === 1
        ? `Wait for ${controlPlanes[0]?.name ?? ''} to join etcd`
        : `Wait for all ${controlPlanes.length} control planes to join etcd`,
    after,
    timeout: minutes(30),
    async check(_past, signal) {
      for (const entry of controlPlanes) {
        const view = await queryEtcd(entry, signal);
        if (view.kind === 'waiting') return blocked(`${entry.name} is waiting to join${because(view.says)}`);
        if (view.kind === 'unclear') return blocked(`${entry.name}: ${view.reason}`);
        const learner = view.members.find((member) => member.isLearner);
        // A member has no name until its etcd has started.
        if (learner !== undefined) return blocked(`${learner.hostname || 'a new member'} is still a learner`);
        const voters = view.members.map((member) => member.hostname).toSorted();
        const expected = controlPlanes.map((one) => one.name).toSorted();
        if (voters.join() !== expected.join()) {
          return blocked(`${entry.name} sees ${voters.join(', ') || 'no members'}; expected ${expected.join(', ')}`);
        }
      }
      return done;
    },
  };
}
