import { Journal } from '../../core/journal/journal.ts';
import { emptyRack, observe } from '../../core/machines/rack.ts';
import { askGates } from '../../core/plan/gate.ts';
import { type Answered, type GateResult, gather, notAsked } from '../../core/plan/survey-gates.ts';
import type { Clock, Files } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { AccessFiles } from '../../rack/access/access-files.ts';
import { type ClusterAccess, clusterAccess } from '../../rack/access/cluster-access.ts';
import { clusterClaim } from '../../rack/access/cluster-lock.ts';
import { Glance } from '../../rack/access/read-cache.ts';
import { type FindMachine, machineFinder } from '../../rack/machines/choosing/find-machine.ts';
import { inventoryIn } from '../../rack/machines/observing/inventory-path.ts';
import { openInventory } from '../../rack/machines/observing/open-inventory.ts';
import { readTalos } from '../../rack/machines/observing/read-talos.ts';
import { rackMemory } from '../../rack/memory/rack-memory.ts';
import type { ClusterSecrets } from '../../rack/memory/sealed/cluster-secrets.ts';
import { noSecrets } from '../../rack/memory/sealed/secrets-faults.ts';
import { readBootEntries } from '../../talos/index.ts';
import { noAllowances } from '../disruption/gates/allowances.ts';
import { apiSurvivesGates } from '../disruption/gates/api-survives-gate.ts';
import { type GoingDown, type GoingDownDeps, goingDownGates } from '../disruption/gates/going-down-gates.ts';
import { emptyingGates } from '../disruption/gates/workloads/emptying-gates.ts';
import { failedUpgradeGate } from './talos/steps/failed-upgrade-gate.ts';
import { machineWellGate } from './talos/steps/machine-well-gate.ts';

/** Must exceed the 25 s for which the DRBD gate polls. */
const patience: Millis = minutes(1);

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
  ports: { readonly files: Files; readonly clock: Clock },
): Promise<readonly GateResult[]> {
  if ((await secrets.keys()) === undefined) throw noSecrets({ rack: spec.name, path: secrets.path });
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { ...ports, readOnly: true });
  const memory = rackMemory(journal);
  const machines = spec.machines.filter(({ name }) => !memory.hasCluster() || memory.installOf(name).isBegun);
  const { facts } = await openInventory(inventoryIn(stateDirectory), ports.files);
  const rack = facts.reduce(observe, emptyRack);
  const look = readTalos(secrets);
  const find = machineFinder({ spec, rack: () => rack, look });
  const glance = new Glance(ports.clock);
  const cluster = glance.cluster(clusterAccess({ spec, secrets, accessFiles, files: glance.files(ports.files) }));
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const [late, over] = [new AbortController(), new AbortController()];
  void ports.clock.sleep(patience, over.signal).then(() => late.abort());
  const deps: CheckDeps = {
    spec,
    cluster,
    find,
    clock: ports.clock,
    askEtcd: (signal) => cluster.etcdCluster(controlPlanes, signal),
    claim: clusterClaim({ kube: cluster.kube, clock: ports.clock, own: 'a check' }),
  };
  try {
    const answers = await glance.during(() => Promise.all(machines.map((entry) => askOne(entry, deps, late.signal))));
    return gather(answers.flat());
  } finally {
    over.abort();
    look.close();
  }
}

interface CheckDeps extends GoingDownDeps {
  readonly spec: RackSpec;
  readonly cluster: ClusterAccess;
  readonly find: FindMachine;
}

async function askOne(entry: MachineSpec, deps: CheckDeps, signal: AbortSignal): Promise<readonly Answered[]> {
  const { name: machine } = entry;
  const { kube, talos } = deps.cluster;
  let found: GoingDown;
  try {
    const observation = await deps.find(entry, signal);
    const entries = await talos(entry, (client) => readBootEntries(client, { signal }));
    found = { observation, entries, isWritten: false };
  } catch (thrown) {
    return [notAsked(machine, thrown)];
  }
  const gates = [
    ...goingDownGates(entry, deps, noAllowances),
    ...apiSurvivesGates(entry, deps),
    machineWellGate(entry, deps),
    ...emptyingGates([machine], kube),
    failedUpgradeGate(machine, kube, { retry: [] }),
  ];
  return Promise.all(gates.map(async (gate) => ({ gate, machine, answer: await askGates([gate], found, signal) })));
}
