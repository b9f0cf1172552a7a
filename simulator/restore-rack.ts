import type { Clock } from '../core/ports.ts';
import { seconds } from '../core/values/millis.ts';
import type { ClusterFabric } from './cluster-fabric.ts';
import type { RackSnapshot } from './rack-snapshot.ts';
import type { SimMachine } from './sim-machine.ts';
import { pace } from './time/pace.ts';

interface RackParts {
  readonly machines: readonly SimMachine[];
  readonly fabric: ClusterFabric;
  readonly clock: Clock;
  readonly crashes: unknown[];
}

/** Nodes of a cluster without a CNI never become Ready. */
const readyTimeout = seconds(20);
/** After a restart Flux reconciles its Deployments, sources and Kustomizations in turn. */
const fluxRestart = seconds(4);

/** Boots the machines of a snapshot, with the same VIP holder and etcd leader. Other machines stay powered off. */
export async function restoreRack(
  snapshot: RackSnapshot,
  { machines, fabric, clock, crashes }: RackParts,
): Promise<void> {
  const until = async (isSo: () => boolean) => {
    while (!isSo()) {
      if (crashes.length > 0) throw new AggregateError(crashes, 'the simulated rack crashed');
      await clock.sleep(pace.lookAgain);
    }
  };
  for (const cluster of snapshot.clusters) fabric.restore(cluster);
  const installed = machines.flatMap((machine) => {
    const saved = snapshot.machines.get(machine.scenario.name);
    return saved === undefined ? [] : [{ machine, saved }];
  });
  for (const { machine, saved } of installed.toSorted((a, b) => Number(b.saved.holdsVip) - Number(a.saved.holdsVip))) {
    machine.restore(saved, (reason) => crashes.push(reason));
    if (saved.holdsVip) await until(() => machine.node?.heldVip !== undefined);
  }
  await until(() =>
    installed.every(({ machine: { node } }) => {
      const pods = Object.values(node?.staticPods ?? {});
      return node?.stage === 'running' && (node.config?.type !== 'controlplane' || pods.includes(true));
    }),
  );
  const deadline = clock.monotonic() + readyTimeout;
  await until(() => clock.monotonic() > deadline || installed.every(({ machine }) => machine.node?.unmet.length === 0));
  await clock.sleep(fluxRestart);
  for (const { etcd } of snapshot.clusters) fabric.etcd.byId(etcd.id)?.elect(etcd.leader);
}
