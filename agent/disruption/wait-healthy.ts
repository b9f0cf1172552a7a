import { nodeReadiness } from '../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, millis, minutes, seconds } from '../../core/values/millis.ts';
import { problemsOf, unmetOf } from '../../installer/steps/judge-vitals.ts';
import type { ClusterAccess } from '../../rack/access/cluster-access.ts';
import type { EtcdCluster } from '../../rack/access/etcd-cluster.ts';
import type { FindMachine } from '../../rack/machines/choosing/find-machine.ts';
import { fallbackKey, isEverConnected, readBootEntries, readVitals } from '../../talos/index.ts';

/** A system that fails by itself does so soon after it came up. */
const steadySpan: Millis = seconds(30);

export interface HealthDeps {
  readonly spec: RackSpec;
  readonly find: FindMachine;
  readonly cluster: ClusterAccess;
  /** All control planes of the rack file. */
  readonly askEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  readonly clock: Pick<Clock, 'monotonic'>;
}

interface HealthWait {
  readonly after: readonly string[];
  /** Half a minute when left out. */
  readonly steadyFor?: Millis;
}

/**
 * The machine is back as a whole, and stays so for a while: Talos' own conditions, its services, no system kept to fall
 * back to, its member of etcd among healthy ones, its node Ready. Only then may the next machine go down.
 */
export function settleUpgrade(
  entry: MachineSpec,
  { spec, find, cluster, askEtcd, clock }: HealthDeps,
  { after, steadyFor = steadySpan }: HealthWait,
): Step {
  const { name, role } = entry;
  let steadySince: Millis | undefined;
  // A Talos before 1.13 never calls a machine without a gateway ready, and would keep its old system to fall back to for ever.
  const isJudgedByTalos = isEverConnected(spec);
  let isKept = false;
  const problemNow = async (signal: AbortSignal): Promise<string | undefined> => {
    const observation = await find(entry, signal);
    if (observation.mode !== 'configured') return 'is in maintenance mode';
    const unmet = unmetOf(observation, spec);
    if (unmet.length > 0) return `${observation.stage}; waits for ${unmet.join(', ')}`;
    if (observation.stage !== 'running') return observation.stage;
    const { vitals, fallback } = await cluster.talos(entry, async (client) => ({
      vitals: await readVitals(client, { signal }),
      fallback: (await readBootEntries(client, { signal })).fallback,
    }));
    const problems = problemsOf(vitals, entry, spec);
    if (problems.length > 0) return problems.join('; ');
    isKept = fallback !== undefined;
    if (isKept && isJudgedByTalos) return `still keeps ${fallback} to fall back to`;
    if (role === 'controlplane') {
      const etcd = await askEtcd(signal);
      if (etcd.members.length === 0 || etcd.problems.length > 0)
        return etcd.problems.join('; ') || 'etcd has no members';
    }
    return cluster.kube(async (client) => {
      const node = await client.get('v1', 'Node', name, undefined, signal);
      if (node === undefined) return 'is no node of Kubernetes';
      const readiness = nodeReadiness(node);
      return readiness.kind === 'ready' ? undefined : readiness.reason;
    });
  };
  return {
    id: `settle/${name}`,
    title: `${name} is back and stays`,
    machine: name,
    after,
    timeout: millis(minutes(30) + steadyFor),
    async check(_past, signal) {
      const problem = await problemNow(signal).catch((thrown: unknown) => {
        steadySince = undefined;
        throw thrown;
      });
      if (problem !== undefined) {
        steadySince = undefined;
        return blocked(problem);
      }
      steadySince ??= clock.monotonic();
      const endsIn = millis(Math.max(0, steadySince + steadyFor - clock.monotonic()));
      if (endsIn > 0) return { kind: 'blocked', reason: 'is healthy; looks whether it stays so', endsIn };
      return isKept ? todo('is healthy, and keeps its old system to fall back to') : done;
    },
    apply: (_found, signal) => cluster.talos(entry, (client) => client.metaDelete(fallbackKey, { signal })),
  };
}
