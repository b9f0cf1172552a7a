import pLimit from 'p-limit';
import { Journal } from '../../core/journal/journal.ts';
import { emptyRack, observe } from '../../core/machines/rack.ts';
import { evaluateGates } from '../../core/plan/gate.ts';
import {
  type EvaluatedGate,
  type GateResult,
  groupGateResults,
  unreachableGateResult,
} from '../../core/plan/preview-gates.ts';
import type { Clock, Files, Random } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { AccessFiles } from '../../rack/access/access-files.ts';
import { type ClusterAccess, clusterAccess } from '../../rack/access/cluster-access.ts';
import { clusterLock } from '../../rack/access/cluster-lock.ts';
import { rackPool } from '../../rack/access/rack-pool.ts';
import { ReadCache } from '../../rack/access/read-cache.ts';
import { requireRole, rolesFor } from '../../rack/access/require-role.ts';
import { temporaryKubeconfig } from '../../rack/access/temporary-kubeconfig.ts';
import { inventoryPath } from '../../rack/machines/inventory/inventory-path.ts';
import { openInventory } from '../../rack/machines/inventory/open-inventory.ts';
import { readTalos } from '../../rack/machines/inventory/read-talos.ts';
import { type FindMachine, machineFinder } from '../../rack/machines/matching/find-machine.ts';
import { queryLimit } from '../../rack/machines/query-each.ts';
import { rackMemory } from '../../rack/memory/rack-memory.ts';
import type { ClusterSecrets } from '../../rack/memory/secrets/cluster-secrets.ts';
import { mergeSharedEntries } from '../../rack/shared/shared-journal.ts';
import { sharedKube } from '../../rack/shared/shared-kube.ts';
import { stateStore } from '../../rack/shared/state-store.ts';
import { readBootEntries } from '../../talos/index.ts';
import { apiAvailabilityGates } from '../disruption/gates/api-availability-gate.ts';
import { strictDisruptionPolicy } from '../disruption/gates/disruption-policy.ts';
import { type ShutdownGateDeps, type ShutdownState, shutdownGates } from '../disruption/gates/shutdown-gates.ts';
import { drainGates } from '../disruption/gates/workloads/drain-gates.ts';
import { failedUpgradeGate } from './talos/steps/failed-upgrade-gate.ts';
import { machineHealthyGate } from './talos/steps/machine-healthy-gate.ts';

/** Must exceed the 25 s for which the DRBD gate polls, and allow for the queue of a large rack. */
const checkTimeout = (machines: number): Millis => seconds(60 + machines / 10);

interface UpgradeCheck {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly accessFiles: AccessFiles;
  readonly stateDirectory: string;
}

/**
 * Evaluates, for each machine, every gate that an upgrade evaluates before taking it down, and returns the worst
 * results first. It takes no lock, changes nothing, and can run alongside another command. Faults:
 * `installer/no-secrets`, and those of opening the journal.
 */
export async function checkUpgrade(
  { spec, secrets, accessFiles, stateDirectory }: UpgradeCheck,
  ports: { readonly files: Files; readonly clock: Clock; readonly random: Random },
): Promise<readonly GateResult[]> {
  await requireRole(secrets, { rack: spec.name, purpose: 'Evaluating the upgrade gates', roles: rolesFor.admin });
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { ...ports, readOnly: true });
  await mergeSharedEntries(journal, stateStore(sharedKube({ spec, secrets, accessFiles }, ports)));
  const memory = rackMemory(journal);
  const machines = spec.machines.filter(({ name }) => !memory.hasCluster() || memory.installOf(name).wasStarted);
  const { facts } = await openInventory(inventoryPath(stateDirectory), ports.files);
  const rack = facts.reduce(observe, emptyRack);
  const pool = rackPool(spec, secrets);
  const read = readTalos(secrets, { pool, known: facts });
  const [findNow, limit] = [machineFinder({ spec, rack: () => rack, inspect: read }), pLimit(queryLimit)];
  const find: FindMachine = (entry, signal) => limit(findNow, entry, signal);
  const cache = new ReadCache(ports.clock);
  const fallback = temporaryKubeconfig(spec, secrets, ports);
  const cluster = cache.cluster(
    clusterAccess({ spec, secrets, accessFiles, files: cache.files(ports.files), fallback, pool }),
  );
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const [timeout, finished] = [new AbortController(), new AbortController()];
  void ports.clock.sleep(scaleTimeout(checkTimeout(machines.length)), finished.signal).then(() => timeout.abort());
  const deps: CheckDeps = {
    spec,
    cluster,
    find,
    clock: ports.clock,
    queryEtcd: (signal) => cluster.etcdCluster(controlPlanes, signal),
    claim: clusterLock({ kube: cluster.kube, clock: ports.clock, own: 'a check' }),
  };
  try {
    const answers = await cache.during(() =>
      Promise.all(machines.map((entry) => evaluateGatesFor(entry, deps, timeout.signal))),
    );
    return groupGateResults(answers.flat());
  } finally {
    finished.abort();
    read.close();
    pool.close();
  }
}

interface CheckDeps extends ShutdownGateDeps {
  readonly spec: RackSpec;
  readonly cluster: ClusterAccess;
  readonly find: FindMachine;
}

async function evaluateGatesFor(
  entry: MachineSpec,
  deps: CheckDeps,
  signal: AbortSignal,
): Promise<readonly EvaluatedGate[]> {
  const { name: machine } = entry;
  const { kube, talos } = deps.cluster;
  let found: ShutdownState;
  try {
    const observation = await deps.find(entry, signal);
    const entries = await talos(entry, (client) => readBootEntries(client, { signal }));
    found = { observation, entries, isWritten: false };
  } catch (thrown) {
    return [unreachableGateResult(machine, thrown)];
  }
  const gates = [
    ...shutdownGates(entry, deps, strictDisruptionPolicy),
    ...apiAvailabilityGates(entry, deps),
    machineHealthyGate(entry, deps),
    ...drainGates([machine], kube),
    failedUpgradeGate(machine, kube, { retry: [] }),
  ];
  return Promise.all(
    gates.map(async (gate) => ({ gate, machine, answer: await evaluateGates([gate], found, signal) })),
  );
}
