import type { Emit } from '../../core/event.ts';
import { Journal, type JournalWriter } from '../../core/journal/journal.ts';
import type { BundleServer } from '../../core/oci-content.ts';
import type { GateOverrides } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { type PlanResult, runPlan } from '../../core/plan/run-plan.ts';
import type { Plan } from '../../core/plan/step.ts';
import type {
  Clock,
  FetchHttp,
  FetchPinned,
  Files,
  FindAwsCredentials,
  HostClock,
  Network,
  OpenHttp,
  ProbeUdp,
  Random,
  RunProgram,
} from '../../core/ports.ts';
import { subnetsOf } from '../../core/rack-spec/rack-network.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { usesOnlyVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { AssetCache, type CachePorts, type MachinePower, type PowerLogin } from '../../pxe/index.ts';
import type { TalosPool } from '../../talos/index.ts';
import { type AccessFiles, accessFilesOf } from '../access/access-files.ts';
import { type ClusterAccess, clusterAccess } from '../access/cluster-access.ts';
import { type ClusterLock, clusterLock } from '../access/cluster-lock.ts';
import { rackPool } from '../access/rack-pool.ts';
import { ReadCache } from '../access/read-cache.ts';
import type { TalosconfigChoice } from '../access/read-talosconfig.ts';
import { temporaryKubeconfig } from '../access/temporary-kubeconfig.ts';
import { type BootServerSwitch, bootServerSwitch } from '../boots/boot-server-switch.ts';
import { type MediaServer, mediaServer } from '../boots/media-server.ts';
import { serveRack } from '../boots/serve-rack.ts';
import { type ControlWatch, watchControlRequests } from '../control/watch-control-requests.ts';
import type { RackFile } from '../file/parse-rack-file.ts';
import { inventoryPath } from '../machines/inventory/inventory-path.ts';
import { openInventory } from '../machines/inventory/open-inventory.ts';
import { probeTalosApi, readTalos } from '../machines/inventory/read-talos.ts';
import { refusingVip } from '../machines/inventory/refusing-vip.ts';
import { addressesNearby, subnetScan } from '../machines/inventory/scan-subnets.ts';
import { type RackWatch, watchRack } from '../machines/inventory/watch-rack.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import { withoutVip } from '../machines/without-vip.ts';
import { wasClusterFound } from '../memory/found-cluster.ts';
import { type RackMemory, rackMemory } from '../memory/rack-memory.ts';
import type { BucketCredentials } from '../memory/secrets/bucket-credentials.ts';
import { type ClusterSecrets, clusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import { secretsLost } from '../memory/secrets/secrets-faults.ts';
import type { SharedSecrets } from '../memory/secrets/shared-secrets.ts';
import { type RackConsoles, rackConsoles } from '../power/rack-consoles.ts';
import { rackPower } from '../power/rack-power.ts';
import { sharedKube } from '../shared/shared-kube.ts';
import { type StateStore, stateStore } from '../shared/state-store.ts';
import { syncState } from '../shared/sync-state.ts';

export interface RackPorts extends CachePorts {
  readonly network: Network;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  readonly fetchHttp: FetchHttp;
  readonly knockUdp: ProbeUdp;
  readonly openHttp: OpenHttp;
  readonly findAwsCredentials?: FindAwsCredentials;
  readonly runProgram: RunProgram;
  readonly fetchPinned: FetchPinned;
  /** The local host. */
  readonly host: HostClock;
}

/** The options of every command that works on a rack. */
export interface RackOptions {
  readonly rackFile: RackFile;
  /** The machines that classes selected were read from the cluster. */
  readonly wereClassesRead?: true;
  /**
   * Directory of the rack file. Its paths are relative to this, and the kubeconfig and talosconfig are written here.
   */
  readonly directory: string;
  /** Directory of the journal and the encrypted secrets, used by this rack only. */
  readonly stateDirectory: string;
  readonly identityPath: string;
  /** Stands in for the cluster secrets in a job that accepts that. */
  readonly talosconfig?: TalosconfigChoice | undefined;
  readonly sharedSecrets?: SharedSecrets | undefined;
  /** Download cache, shared by all racks. */
  readonly cacheDirectory: string;
  /** Serves the bundles of this run to an air-gapped rack. */
  readonly bundle?: BundleServer;
  /** See `PowerOptions`. */
  readonly powerLogin?: PowerLogin;
  /** S3 credentials for the backup bucket that were passed to this process. */
  readonly bucketLogin?: BucketCredentials;
  /** Addresses and ranges to search for machines, in addition to those that network-boot. */
  readonly search?: { readonly addresses: readonly string[]; readonly scan?: readonly string[] };
  /** How long machines that are not in the rack file are also offered Talos. */
  readonly discoverFor?: Millis;
  /**
   * Interfaces to serve even though they are wireless or carry the default route, in addition to those in the rack
   * file.
   */
  readonly allowInterfaces?: readonly string[];
  /** The command line as typed, for the journal. */
  readonly command: string;
  /** The command line that resumes the run, without one-time permissions. */
  readonly resumeCommand: string;
  /** Writes to no machine and not to the journal. Boot requests are still served and the inventory is updated. */
  readonly readOnly: boolean;
  /** Fences off earlier writers; see core/journal/journal.ts. */
  readonly writer: JournalWriter;
  /** How many machines to install in parallel. The installer sets the default. */
  readonly parallel?: number;
  /** `once` steps that the operator allows to be retried. */
  readonly retry: readonly string[];
  /** Gates that the operator overrides, with reasons. */
  readonly gateOverrides?: GateOverrides;
  /** The operator has verified that Kubernetes is down, so a timeout of its API counts as an outage. */
  readonly withoutKubernetes?: boolean;
  /**
   * The run is the cluster agent's. No step starts unless the cluster has recorded it, and requests beyond the pod's
   * permissions use a kubeconfig from Talos.
   */
  readonly isInCluster?: true;
  /** Adds to each plan that is run, after all other gates. */
  readonly amendPlan?: (plan: Plan, rack: OpenRack) => Plan;
  /** Called with each plan before the prompt. It saves the plan, or throws a fault if it differs from the saved one. */
  readonly validatePlan?: (plan: PlanView) => Promise<void>;
  readonly emit: Emit;
  /** Interrupts this run, like Ctrl-C. Omitted if the run cannot be aborted from another terminal. */
  readonly leave?: () => void;
  readonly pause: AbortSignal;
  readonly stop: AbortSignal;
}

/**
 * Everything that a command needs to work on a rack: its recorded state, secrets, observed machines and plan runner.
 */
export interface OpenRack {
  readonly options: RackOptions;
  readonly ports: RackPorts;
  /** The id of this run, shown to other operators. */
  readonly run: string;
  /** Step history for the plan engine. Use `memory` for the state of machines. */
  readonly journal: Journal;
  readonly memory: RackMemory;
  readonly secrets: ClusterSecrets;
  readonly watch: RackWatch;
  /** Paths of the kubeconfig and talosconfig. */
  readonly accessFiles: AccessFiles;
  /** Clients for the cluster, once it exists. */
  readonly cluster: ClusterAccess;
  /** The Talos connections behind `cluster`. */
  readonly pool: TalosPool;
  /** The read cache, for bulk reads that no effect depends on. */
  readonly readCache: ReadCache;
  /** The cluster lock, for operations that take machines down. */
  readonly claim: ClusterLock;
  /** Control requests from other terminals. */
  readonly orders: ControlWatch;
  /** The state that all computers share in the cluster. */
  readonly store: StateStore;
  /** The power control of a machine; `undefined` if it must be switched manually. */
  readonly power: (entry: MachineSpec) => Promise<MachinePower | undefined>;
  readonly consoles: RackConsoles;
  /** Runs a plan with this rack's journal and interrupt signals. */
  execute(plan: Plan): Promise<PlanResult>;
  /** Start it before a machine is network-booted. */
  readonly bootServer: BootServerSwitch;
  /** It listens only once a machine's ISO is served. */
  readonly media: MediaServer;
  /** Polls known machines and, unless `boots` is false, serves network boots. Returns a function that stops both. */
  serve(options?: { readonly boots?: boolean }): Promise<() => Promise<void>>;
  /** Flushes the inventory and releases the cluster lock. */
  close(): Promise<void>;
}

const pollEvery: Millis = seconds(2);

/**
 * Opens a rack and reads its shared state, without contacting Talos. Faults: `core/journal-broken`, `installer/secrets-*`,
 * `installer/identity-missing`, `talos/authority-not-begun`.
 */
export async function openRack(options: RackOptions, ports: RackPorts): Promise<OpenRack> {
  const { rackFile, directory, stateDirectory, emit, pause, stop, readOnly, writer, leave = () => undefined } = options;
  const { spec } = rackFile;
  const { clock, files } = ports;
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { files, clock, readOnly, writer });
  const memory = rackMemory(journal);
  const secrets = clusterSecrets({ ...options, ...ports, path: `${stateDirectory}/secrets.age` });
  // This also fails now if the clock prevents issuing a client certificate. Otherwise every machine read would fail and
  // be retried.
  if ((await secrets.keys()) === undefined && memory.hasKeys()) throw secretsLost({ path: secrets.path });

  const inventory = await openInventory(inventoryPath(stateDirectory), files);
  const scanOf = (addresses: readonly string[]) =>
    subnetScan(withoutVip(addresses, spec), { clock, knock: probeTalosApi });
  const nearby = subnetsOf(spec).flatMap(({ subnet }) => addressesNearby(subnet));
  // No control plane can proxy before the bootstrap. An install needs a direct route, and polls its machine often.
  const canProxy = (name: string) =>
    memory.hasCluster()
      ? memory.installOf(name).isConfirmed || memory.lastPlan()?.disks[name] === undefined
      : memory.lastPlan() === undefined;
  const pool = rackPool(spec, secrets, { canProxy });
  const watch = watchRack({
    spec,
    clock,
    emit,
    read: refusingVip(readTalos(secrets, { pool, known: inventory.facts }), spec),
    remember: (machine) => inventory.note(machine),
    forget: (machine) => inventory.forget(machine),
    isOpenToAll: options.discoverFor !== undefined,
    addresses: options.search?.addresses ?? [],
    ...(options.search?.scan === undefined ? {} : { scan: scanOf(options.search.scan) }),
    ...(nearby.length === 0 ? {} : { nearby: scanOf(nearby) }),
  });
  for (const fact of inventory.facts) watch.observe(fact);
  const accessFiles = accessFilesOf(spec, directory);
  const readCache = new ReadCache(clock);
  const issueKubeconfig = temporaryKubeconfig(spec, secrets, ports);
  // An install writes the kubeconfig, but a cluster that was found running may have none on this computer.
  const fallback = async () =>
    wasClusterFound(journal) || secrets.login() !== undefined ? issueKubeconfig() : undefined;
  const access = clusterAccess({ spec, secrets, accessFiles, files: readCache.files(files), fallback, pool });
  const admin =
    options.isInCluster && clusterAccess({ spec, secrets, accessFiles, files: { readText: issueKubeconfig }, pool });
  const cluster = readCache.cluster(admin ? { ...access, kubeAt: admin.kubeAt, adminKube: admin.kube } : access);
  const run = Buffer.from(ports.random.bytes(3)).toString('hex');
  const store = stateStore(sharedKube({ spec, secrets, accessFiles }, ports));
  const sync = await syncState({ ...options, store, journal, run, isSharingRequired: options.isInCluster }, ports);
  const requests = await watchControlRequests({ stateDirectory, files, clock, journal, emit, leave });
  const { name = 'unknown host', processes } = ports.host;
  const claim = clusterLock({
    kube: cluster.kube,
    clock,
    own: `${name} (run ${run})`,
    processes,
    warn: (reason) => emit({ type: 'plan.doubted', reason }),
  });
  const powerOf = rackPower({ ...options, spec }, ports);
  const consoles = rackConsoles(clock);
  const cache = new AssetCache(options.cacheDirectory, ports);
  const media = mediaServer({ ...ports, spec, directory, stateDirectory, cache, emit });
  const bootServer = bootServerSwitch(async (mayAnswer) => {
    if (usesOnlyVirtualMedia(spec) && spec.boot.dhcp !== 'full') return { close: async () => undefined };
    const { discoverFor, allowInterfaces } = options;
    return serveRack({
      spec,
      directory,
      stateDirectory,
      cache,
      watch,
      journal,
      emit,
      discoverFor,
      allowInterfaces,
      mayAnswer,
      ...ports,
    });
  });
  return {
    options,
    ports,
    run,
    journal,
    memory,
    secrets,
    watch: { ...watch, inspect: readCache.machines(watch.inspect) },
    pool,
    readCache,
    accessFiles,
    cluster,
    claim: sync.guard(claim),
    orders: sync.refresh(requests),
    store,
    consoles,
    async power(entry) {
      const seen = resolveMachine(entry, spec, watch.rack());
      return powerOf(entry, entry.uuid ?? (seen.kind === 'found' ? seen.machine.uuid : undefined));
    },
    execute: (plan) => runPlan({ plan, journal, clock, emit, pollEvery, pause, stop }),
    bootServer,
    media,
    async serve({ boots = true } = {}) {
      const leaving = new AbortController();
      if (boots) await bootServer.start();
      const scouting = watch.scout(pollEvery, leaving.signal);
      return async () => {
        leaving.abort();
        await Promise.all([bootServer.stop(), scouting]);
      };
    },
    // The inventory holds only hints, so a failed flush does not change the outcome of the run.
    async close() {
      const kept = inventory.flush().catch(() => undefined);
      await sync.close();
      await Promise.all([kept, claim.release(), requests.close(), consoles.close(), media.close()]);
      pool.close();
    },
  };
}
