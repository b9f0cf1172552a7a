import { type Fault, faultFrom } from '../../../core/fault.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { emptyRack, observe } from '../../../core/machines/rack.ts';
import type { Clock, Files, Random } from '../../../core/ports.ts';
import type { OnProgress } from '../../../core/progress.ts';
import type { MachineSpec, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { rackPool } from '../../../rack/access/rack-pool.ts';
import { inventoryPath } from '../../../rack/machines/inventory/inventory-path.ts';
import { openInventory } from '../../../rack/machines/inventory/open-inventory.ts';
import { readTalos } from '../../../rack/machines/inventory/read-talos.ts';
import { type FindMachine, machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { queryEach } from '../../../rack/machines/query-each.ts';
import { type RackMemory, rackMemory } from '../../../rack/memory/rack-memory.ts';
import type { ClusterSecrets } from '../../../rack/memory/secrets/cluster-secrets.ts';
import { noSecrets } from '../../../rack/memory/secrets/secrets-faults.ts';
import { mergeSharedEntries } from '../../../rack/shared/shared-journal.ts';
import { sharedKube } from '../../../rack/shared/shared-kube.ts';
import { stateStore } from '../../../rack/shared/state-store.ts';
import type { TalosClient, TalosLogin, TalosSecrets } from '../../../talos/index.ts';
import { compareMachine, type RunningMachine } from './compare-machine.ts';
import { type MachineDifferences, requiredAction } from './difference.ts';
import { readManifestDrift } from './manifest-drift.ts';
import { dryRunConfig, readConfig } from './read-config.ts';
import { secretsForRendering } from './secrets-for-rendering.ts';

/** Timeout for reading one machine's state. */
const readTimeout: Millis = seconds(10);
/** Comparing the manifests takes two requests per object. */
const manifestsTimeout: Millis = seconds(60);

interface DriftRequest {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly stateDirectory: string;
  /** A talosconfig whose endpoints may proxy the calls. Its keys are not used. */
  readonly via?: TalosLogin;
}

interface Ports {
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * Reports each machine's drift from the rack file and the action that resolves it. Takes no lock and writes nothing, so
 * it can run alongside an operation. Faults: `installer/no-secrets`, and those of opening the secrets and the journal.
 */
export async function checkDrift(
  { spec, secrets, stateDirectory, via }: DriftRequest,
  ports: Ports,
  onProgress?: OnProgress,
): Promise<readonly MachineDifferences[]> {
  const keys = await secrets.keys();
  if (keys === undefined) throw noSecrets({ rack: spec.name, path: secrets.path });
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { ...ports, readOnly: true });
  await mergeSharedEntries(journal, stateStore(sharedKube({ spec, secrets }, ports)));
  const { facts } = await openInventory(inventoryPath(stateDirectory), ports.files);
  const rack = facts.reduce(observe, emptyRack);
  const pool = rackPool(spec, { login: () => via ?? secrets.login() });
  const withClient: WithClient = (address, use) => {
    const client = pool.connect({ address, keys });
    return use(client).finally(() => client.close());
  };
  const read = readTalos(secrets, { pool, known: facts });
  const find = machineFinder({ spec, rack: () => rack, inspect: read });
  const memory = rackMemory(journal);
  try {
    const bundle = await secretsForRendering(spec, secrets, ({ address }, use) => withClient(address, use));
    const compared = await queryEach(
      spec.machines,
      async (entry) => {
        const running = await readOne(entry, { memory, find, withClient }, ports.clock);
        return compareOne(entry, running, { spec, bundle, withClient, memory }, ports);
      },
      onProgress,
    );
    return await withManifestDrift(compared, { spec, bundle, withClient }, ports);
  } finally {
    read.close();
    pool.close();
  }
}

type WithClient = <T>(address: string, use: (client: TalosClient) => Promise<T>) => Promise<T>;

type Answer = RunningMachine | 'not installed' | Fault | undefined;

async function readOne(
  entry: MachineSpec,
  { memory, find, withClient }: { memory: RackMemory; find: FindMachine; withClient: WithClient },
  clock: Pick<Clock, 'sleep'>,
): Promise<Answer> {
  if (memory.hasCluster() && !memory.installOf(entry.name).wasStarted) return 'not installed';
  return withTimeout(readTimeout, clock, async (signal) => {
    const observation = await find(entry, signal);
    if (observation.mode === 'maintenance') return 'not installed';
    const config = await withClient(observation.address, (client) => readConfig(client, { signal }));
    return config === undefined ? undefined : { observation, config };
  });
}

async function compareOne(
  entry: MachineSpec,
  answer: Answer,
  {
    spec,
    bundle,
    withClient,
    memory,
  }: { spec: RackSpec; bundle: TalosSecrets; withClient: WithClient; memory: RackMemory },
  { clock, random }: Ports,
): Promise<MachineDifferences> {
  const { name } = entry;
  const unknown = (problem: string): MachineDifferences => ({ name, takes: 'unknown', differences: [], problem });
  if (answer === 'not installed') {
    const because = 'not installed; run rackwright node add';
    return {
      name,
      takes: 'install',
      differences: [{ part: 'machine', what: 'machine', wanted: entry.role, takes: 'install', because }],
    };
  }
  if (answer === undefined) return unknown('its machine config is not available yet');
  if ('code' in answer) return unknown(answer.message);
  const pending = await withTimeout(readTimeout, clock, async (signal) => {
    const { differences, config } = compareMachine(entry, answer, {
      ...{ spec, random, secrets: bundle, sent: memory.sentConfig(name) },
    });
    const dryRun = (client: TalosClient) => dryRunConfig(config, differences, client, { signal });
    return withClient(answer.observation.address, dryRun);
  });
  return 'code' in pending ? unknown(pending.message) : { name, takes: requiredAction(pending), differences: pending };
}

/** Adds the drift of the bootstrap manifests to the first control plane that has no other drift. */
async function withManifestDrift(
  compared: readonly MachineDifferences[],
  { spec, bundle, withClient }: { spec: RackSpec; bundle: TalosSecrets; withClient: WithClient },
  ports: Ports,
): Promise<readonly MachineDifferences[]> {
  const at = spec.machines.findIndex(
    ({ role }, index) => role === 'controlplane' && compared[index]?.takes === 'nothing',
  );
  const entry = spec.machines[at];
  if (entry === undefined) return compared;
  const { name } = entry;
  const found = await withTimeout(manifestsTimeout, ports.clock, (signal) =>
    readManifestDrift(
      entry,
      { spec, secrets: bundle, talos: ({ address }, use) => withClient(address, use) },
      ports,
      signal,
    ),
  );
  return compared.with(
    at,
    'code' in found
      ? { name, takes: 'unknown', differences: [], problem: `cannot compare the bootstrap manifests: ${found.message}` }
      : { name, takes: requiredAction(found), differences: found },
  );
}

/** Runs `work` with a timeout, and returns its result or its fault. */
async function withTimeout<T>(
  span: Millis,
  clock: Pick<Clock, 'sleep'>,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T | Fault> {
  const [late, over] = [new AbortController(), new AbortController()];
  void clock.sleep(scaleTimeout(span), over.signal).then(() => late.abort());
  try {
    return await work(late.signal);
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug') throw fault;
    return fault;
  } finally {
    over.abort();
  }
}
