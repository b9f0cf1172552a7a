import type { Emit } from '../../core/event.ts';
import { Journal, type JournalWriter } from '../../core/journal/journal.ts';
import type { GateOverrides } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import { type PlanResult, runPlan } from '../../core/plan/run-plan.ts';
import type { Plan } from '../../core/plan/step.ts';
import type {
  AskHttp,
  AskPinned,
  Clock,
  Files,
  HostClock,
  KnockUdp,
  Network,
  OpenHttp,
  Random,
  RunProgram,
} from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { AssetCache, type CachePorts, type MachinePower, type PowerLogin } from '../../pxe/index.ts';
import { type AccessFiles, accessFilesOf } from '../access/access-files.ts';
import { type ClusterAccess, clusterAccess } from '../access/cluster-access.ts';
import { type ClusterClaim, clusterClaim } from '../access/cluster-lock.ts';
import { Glance } from '../access/read-cache.ts';
import { serveRack } from '../boots/serve-rack.ts';
import { followOrders, type Orders } from '../control/follow-orders.ts';
import type { RackFile } from '../file/parse-rack-file.ts';
import { resolveMachine } from '../machines/choosing/resolve-machines.ts';
import { inventoryIn } from '../machines/observing/inventory-path.ts';
import { openInventory } from '../machines/observing/open-inventory.ts';
import { knockAtTalos, readTalos } from '../machines/observing/read-talos.ts';
import { addressesNearby, subnetScan } from '../machines/observing/scan-subnets.ts';
import { type RackWatch, watchRack } from '../machines/observing/watch-rack.ts';
import { type RackMemory, rackMemory } from '../memory/rack-memory.ts';
import type { BucketLogin } from '../memory/sealed/bucket-login.ts';
import { type ClusterSecrets, clusterSecrets } from '../memory/sealed/cluster-secrets.ts';
import { secretsLost } from '../memory/sealed/secrets-faults.ts';
import { type RackConsoles, rackConsoles } from '../power/rack-consoles.ts';
import { rackPower } from '../power/rack-power.ts';

export interface RackPorts extends CachePorts {
  readonly network: Network;
  readonly files: Files;
  readonly clock: Clock;
  readonly random: Random;
  readonly askHttp: AskHttp;
  readonly knockUdp: KnockUdp;
  readonly openHttp: OpenHttp;
  readonly runProgram: RunProgram;
  readonly askPinned: AskPinned;
  /** This computer. */
  readonly host: HostClock;
}

/** What every command that works on a rack is given. */
export interface RackOptions {
  readonly rackFile: RackFile;
  /** Folder of the rack file: paths in it are relative to this, and the access files are written here. */
  readonly directory: string;
  /** Folder of the journal and the sealed secrets; belongs to this rack alone. */
  readonly stateDirectory: string;
  readonly identityPath: string;
  /** Where fetched images are kept, for all racks. */
  readonly cacheDirectory: string;
  /** See `PowerPlace`. */
  readonly powerLogin?: PowerLogin;
  /** Who may write into the bucket of the backups, as this process was told. */
  readonly bucketLogin?: BucketLogin;
  /** Addresses and ranges in which machines are looked for, beside those that boot. */
  readonly looking?: { readonly addresses: readonly string[]; readonly scan?: readonly string[] };
  /** For how long machines that nobody named are given Talos, too. */
  readonly discoverFor?: Millis;
  /** Interfaces that are served although they are wireless or have the default route, beside those of the rack file. */
  readonly allowInterfaces?: readonly string[];
  /** The command line as typed, for the journal. */
  readonly command: string;
  /** The command line that goes on: what was allowed once is not in it. */
  readonly resumeCommand: string;
  /** No machine is written, and neither is the journal. Machines that boot are answered, and what is seen of them is kept. */
  readonly readOnly: boolean;
  /** Fences off whoever wrote before; see core/journal/journal.ts. */
  readonly writer: JournalWriter;
  /** How many machines are installed at once; installer/install-site.ts says how many when this is left out. */
  readonly parallel?: number;
  /** `once` steps that the operator allows to start again. */
  readonly retry: readonly string[];
  /** Gates against which the operator goes on, and why; none when left out. */
  readonly gateOverrides?: GateOverrides;
  /** Is handed each plan before anybody is asked: keeps it, or throws a fault when it is not the one that was kept. */
  readonly judgePlan?: (plan: PlanView) => Promise<void>;
  readonly emit: Emit;
  /** Ends this run as Ctrl-C does; left out where nobody can ask for that from elsewhere. */
  readonly leave?: () => void;
  readonly pause: AbortSignal;
  readonly stop: AbortSignal;
}

/** One rack with all that a command needs to work on it: its memory, its keys, what was seen of it, and its steps. */
export interface OpenRack {
  readonly options: RackOptions;
  readonly ports: RackPorts;
  /** Names this run, for others. */
  readonly run: string;
  /** What the engine keeps of steps; what it says of machines is asked of `memory`. */
  readonly journal: Journal;
  readonly memory: RackMemory;
  readonly secrets: ClusterSecrets;
  readonly watch: RackWatch;
  /** Where the files that open the cluster are. */
  readonly accessFiles: AccessFiles;
  /** The ways into its cluster, once there is one. */
  readonly cluster: ClusterAccess;
  /** For many questions at once, on whose answers no effect rests. */
  readonly glance: Glance;
  /** For what takes machines of it down. */
  readonly claim: ClusterClaim;
  /** What others tell this run. */
  readonly orders: Orders;
  /** Who switches a machine; `undefined`: a person. */
  readonly power: (entry: MachineSpec) => Promise<MachinePower | undefined>;
  readonly consoles: RackConsoles;
  /** Runs any plan with this rack's journal and the operator's signals. */
  execute(plan: Plan): Promise<PlanResult>;
  /** Answers machines that boot, and looks at all that are known, until the returned function has resolved. */
  serve(): Promise<() => Promise<void>>;
  /** Resolves when what was heard of addresses is kept, and others may change the cluster. */
  close(): Promise<void>;
}

const pollEvery: Millis = seconds(2);

/** Opens a rack without touching a machine. Faults: `core/journal-broken`, `installer/secrets-*`, `installer/identity-missing`, `talos/authority-not-begun`. */
export async function openRack(options: RackOptions, ports: RackPorts): Promise<OpenRack> {
  const {
    rackFile,
    directory,
    stateDirectory,
    identityPath,
    emit,
    pause,
    stop,
    readOnly,
    writer,
    leave = () => undefined,
  } = options;
  const { spec } = rackFile;
  const { clock, files } = ports;
  const journal = await Journal.open(`${stateDirectory}/journal.jsonl`, { files, clock, readOnly, writer });
  const memory = rackMemory(journal);
  const secrets = clusterSecrets({ path: `${stateDirectory}/secrets.age`, identityPath, ...ports });
  if ((await secrets.read()) === undefined && memory.hasKeys()) throw secretsLost({ path: secrets.path });
  // A clock by which none can be made is told now: each reading of a machine would fail for it, and be waited for.
  await secrets.keys();

  const inventory = await openInventory(inventoryIn(stateDirectory), files);
  const scanOf = (addresses: readonly string[]) => subnetScan(addresses, { clock, knock: knockAtTalos });
  const nearby = addressesNearby(spec.network.subnet);
  const watch = watchRack({
    spec,
    clock,
    emit,
    read: readTalos(secrets),
    remember: (machine) => inventory.note(machine),
    forget: (machine) => inventory.forget(machine),
    isOpenToAll: options.discoverFor !== undefined,
    addresses: options.looking?.addresses ?? [],
    ...(options.looking?.scan === undefined ? {} : { scan: scanOf(options.looking.scan) }),
    ...(nearby.length === 0 ? {} : { nearby: scanOf(nearby) }),
  });
  for (const fact of inventory.facts) watch.observe(fact);
  const accessFiles = accessFilesOf(spec, directory);
  const glance = new Glance(clock);
  const cluster = glance.cluster(clusterAccess({ spec, secrets, accessFiles, files: glance.files(files) }));
  const orders = await followOrders({ stateDirectory, files, clock, journal, emit, leave });
  const run = Buffer.from(ports.random.bytes(3)).toString('hex');
  const { name = 'A computer', processes } = ports.host;
  const claim = clusterClaim({
    kube: cluster.kube,
    clock,
    own: `${name} (run ${run})`,
    processes,
    tell: (reason) => emit({ type: 'plan.doubted', reason }),
  });
  const powerOf = rackPower({ ...options, spec }, ports);
  const consoles = rackConsoles(clock);
  return {
    options,
    ports,
    run,
    journal,
    memory,
    secrets,
    watch: { ...watch, look: glance.machines(watch.look) },
    glance,
    accessFiles,
    cluster,
    claim,
    orders,
    consoles,
    async power(entry) {
      const seen = resolveMachine(entry, spec, watch.rack());
      return powerOf(entry, entry.uuid ?? (seen.kind === 'found' ? seen.machine.uuid : undefined));
    },
    execute: (plan) => runPlan({ plan, journal, clock, emit, pollEvery, pause, stop }),
    async serve() {
      const leaving = new AbortController();
      const cache = new AssetCache(options.cacheDirectory, ports);
      const { discoverFor, allowInterfaces } = options;
      const boots = await serveRack({
        ...{ spec, directory, stateDirectory, cache, watch, journal, emit, discoverFor, allowInterfaces },
        ...ports,
      });
      const scouting = watch.scout(pollEvery, leaving.signal);
      return async () => {
        leaving.abort();
        await Promise.all([boots.close(), scouting]);
      };
    },
    // Hints only: the run has ended as it has, whether they could be kept or not.
    async close() {
      const kept = inventory.flush().catch(() => undefined);
      await Promise.all([kept, claim.release(), orders.close(), consoles.close()]);
    },
  };
}
