import { nodeReadiness } from '../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, millis, minutes, seconds } from '../../core/values/millis.ts';
import { machineProblems, unmetTalosConditions } from '../../installer/steps/machine-problems.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import type { EtcdCluster } from '../../rack/access/etcd-cluster.ts';
import type { FindMachine } from '../../rack/machines/matching/find-machine.ts';
import {
  canReportConnectivity,
  fallbackKey,
  findContract,
  readBootEntries,
  readTalosNodeHealth,
  type TalosClient,
} from '../../talos/index.ts';

/** How long a node must stay healthy. A faulty Talos version usually fails soon after it boots. */
const defaultStableTime: Millis = seconds(30);

export interface HealthDeps {
  readonly spec: RackSpec;
  readonly find: FindMachine;
  readonly cluster: ClusterAccess;
  /** Queries all control planes in the rack file. */
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

interface HealthWait {
  readonly after: readonly string[];
  /** How long the node must stay healthy. Default: 30 s. */
  readonly stableFor?: Millis;
}

/**
 * Describes the problems of a machine's services and static pods. Talos' diagnostics are left out: they are warnings,
 * no part of its readiness, and last through reboots.
 */
export const readServiceProblems = async (
  client: TalosClient,
  { entry, spec }: { readonly entry: MachineSpec; readonly spec: RackSpec },
  signal: AbortSignal,
): Promise<readonly string[]> =>
  machineProblems({ ...(await readTalosNodeHealth(client, { signal })), diagnostics: [] }, entry, spec);

/** The rack as it applies to a machine that runs an older version than the rack file names, as after a rollback. */
const asRunning = (spec: RackSpec, version: string): RackSpec =>
  canReportConnectivity(spec) && findContract(version) !== undefined
    ? { ...spec, talos: { ...spec.talos, version } }
    : spec;

/**
 * Waits until the machine is healthy and stays healthy for a while: its Talos conditions are met, its services run, it
 * has no fallback boot entry, etcd is healthy (for a control plane), and its node is Ready. Only then may the next
 * machine go down.
 */
export function waitHealthy(
  entry: MachineSpec,
  { spec, find, cluster, queryEtcd, clock }: HealthDeps,
  { after, stableFor = defaultStableTime }: HealthWait,
): Step {
  const { name, role } = entry;
  let healthySince: Millis | undefined;
  let hasFallback = false;
  const problemNow = async (signal: AbortSignal): Promise<string | undefined> => {
    const observation = await find(entry, signal);
    if (observation.mode !== 'configured') return 'is in maintenance mode';
    const running = asRunning(spec, observation.version);
    const unmet = unmetTalosConditions(observation, running);
    if (unmet.length > 0) return `${observation.stage}; waiting for ${unmet.join(', ')}`;
    if (observation.stage !== 'running') return observation.stage;
    const { problems, fallback } = await cluster.talos(entry, async (client) => ({
      problems: await readServiceProblems(client, { entry, spec }, signal),
      fallback: (await readBootEntries(client, { signal })).fallback,
    }));
    if (problems.length > 0) return problems.join('; ');
    hasFallback = fallback !== undefined;
    // Talos before 1.13 never reports a machine without a gateway as ready, and would keep its fallback entry forever.
    if (hasFallback && canReportConnectivity(running)) return `still has the fallback boot entry ${fallback}`;
    if (role === 'controlplane') {
      const etcd = await queryEtcd(signal);
      if (etcd.members.length === 0 || etcd.problems.length > 0)
        return etcd.problems.join('; ') || 'etcd has no members';
    }
    return cluster.kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined) return 'is not registered as a Kubernetes node';
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? undefined : readiness.reason;
    });
  };
  return {
    id: `settle/${name}`,
    title: `Wait for ${name} to stay healthy`,
    machine: name,
    after,
    timeout: millis(minutes(30) + stableFor),
    async check(_past, signal) {
      const problem = await problemNow(signal).catch((thrown: unknown) => {
        healthySince = undefined;
        throw thrown;
      });
      if (problem !== undefined) {
        healthySince = undefined;
        return blocked(problem);
      }
      healthySince ??= clock.monotonic();
      const endsIn = millis(Math.max(0, healthySince + stableFor - clock.monotonic()));
      if (endsIn > 0) return { kind: 'blocked', reason: 'healthy; waiting for it to stay healthy', endsIn };
      return hasFallback ? todo('healthy, but still has a fallback boot entry') : done;
    },
    apply: (_found, signal) => cluster.talos(entry, (client) => client.metaDelete(fallbackKey, { signal })),
  };
}
