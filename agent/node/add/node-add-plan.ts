import { awaitGate } from '../../../core/plan/await-gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { InstallDeps } from '../../../installer/plan/install-plan.ts';
import { checkApi, checkNodes } from '../../../installer/steps/check-kubernetes.ts';
import { checkMachineHealth } from '../../../installer/steps/check-machine-health.ts';
import { installMachine } from '../../../installer/steps/install-machine.ts';
import { writeAccessFile } from '../../../installer/steps/write-access-file.ts';
import { installStepId } from '../../../rack/memory/machine-history.ts';
import { etcdHealthGate } from '../../disruption/gates/etcd-health-gate.ts';
import { checkVolumesAfterInstall } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitForVotingMember } from '../../etcd/member/wait-for-voting-member.ts';

/** Splits the control planes into existing and joining ones, and provides the etcd health gate. */
const etcdOf = ({ spec, machine, etcdCluster }: InstallDeps, added: readonly MachineSpec[]) => {
  const controlPlanes = spec.machines.filter(({ role }) => role === 'controlplane');
  return {
    members: controlPlanes.filter((entry) => !added.includes(entry)),
    joining: controlPlanes.filter((entry) => added.includes(entry)),
    /** Gate that holds back `what` until all `known` members are healthy. */
    health: (known: readonly MachineSpec[], what: string) =>
      etcdHealthGate({
        what,
        queryEtcd: (signal) => etcdCluster(known, signal),
        clock: machine(controlPlanes[0]?.name ?? '').clock,
      }),
  };
};

/**
 * Read-only plan that checks that etcd can take more machines: every installed control plane votes and is healthy,
 * including any that an interrupted run installed. Runs before the operator is prompted.
 */
export function etcdReadyPlan(deps: InstallDeps, added: readonly MachineSpec[]): Plan {
  const { members, health } = etcdOf(deps, added);
  const joined = members.map((entry) =>
    waitForVotingMember(entry.name, {
      after: [],
      queryEtcd: (signal) => deps.etcdCluster(members, signal),
      isLast: false,
    }),
  );
  const ready = awaitGate(health(members, added.map(({ name }) => name).join(', ') || 'A new machine'), {
    id: 'etcd-ready',
    title: 'Check that etcd is ready for new machines',
    after: joined.map(({ id }) => id),
    timeout: minutes(5),
  });
  return [...joined, ready];
}

/**
 * Plan that adds machines to a running cluster. Control planes join one at a time, each only while etcd is healthy and
 * after the previous one votes. Workers join in parallel. Never bootstraps etcd.
 */
export function nodeAddPlan(deps: InstallDeps, added: readonly MachineSpec[]): Plan {
  const { spec, machine, vitals, talosconfig, kube } = deps;
  const { members, joining, health } = etcdOf(deps, added);
  const steps = [...etcdReadyPlan(deps, added)];
  let before = 'etcd-ready';
  for (const [index, entry] of joining.entries()) {
    const known = [...members, ...joining.slice(0, index)];
    const join = waitForVotingMember(entry.name, {
      after: [installStepId(entry.name)],
      queryEtcd: (signal) => deps.etcdCluster([...known, entry], signal),
    });
    const install = installMachine(machine(entry.name));
    const gates = [health(known, entry.name), ...(install.gates ?? [])];
    steps.push({ ...install, after: [before], gates }, join);
    before = join.id;
  }
  const workers = added.filter(({ role }) => role === 'worker');
  steps.push(...workers.map(({ name }) => ({ ...installMachine(machine(name)), after: ['etcd-ready'] })));
  const healthy = added.map((entry) =>
    checkMachineHealth(entry, {
      ...{ find: machine(entry.name).find, vitals, spec },
      after: [installStepId(entry.name)],
    }),
  );
  const ends = [before, ...healthy.map(({ id }) => id)];
  const isJoining = (name: string) => joining.some((entry) => entry.name === name);
  const refill =
    joining.length === 0 ? undefined : deps.loadRegistries?.({ after: ends, use: 'repair', concerns: isJoining });
  return [
    ...steps,
    ...healthy,
    ...(refill ? [refill] : []),
    // The talosconfig lists every control plane, so that it still works when one is down.
    { ...writeAccessFile({ ...talosconfig, after: [before] }), gates: [deps.ownClock] },
    checkApi({ kube, after: [before] }),
    ...(added.length === 0 ? [] : [checkNodes({ kube, spec, machines: added, after: ['kubernetes-api', ...ends] })]),
    ...added.flatMap(({ name }) => checkVolumesAfterInstall(name, deps, ['nodes'])),
  ];
}
