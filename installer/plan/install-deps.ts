import { Fault } from '../../core/fault.ts';
import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import { apiEndpoint } from '../../core/rack-spec/rack-network.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { talosOf } from '../../core/rack-spec/talos-of.ts';
import { noKeys } from '../../rack/access/cluster-access.ts';
import type { EtcdView } from '../../rack/access/etcd-state.ts';
import { readEtcdState } from '../../rack/access/etcd-state.ts';
import { queryAny } from '../../rack/access/query-any.ts';
import { machineFinder } from '../../rack/machines/matching/find-machine.ts';
import type { DiskId } from '../../rack/machines/matching/resolve-disk.ts';
import { configRecorder } from '../../rack/memory/config-recorder.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import {
  connectTalos,
  encodePem,
  installerSchematic,
  pinTalos,
  readTalosNodeHealth,
  renderTalosconfig,
  type TalosClient,
} from '../../talos/index.ts';
import { loadBundle } from '../bundle/rack-registry/load-bundle.ts';
import { installGates } from '../gates/install-gates.ts';
import { localClockGate } from '../gates/local-clock-gate.ts';
import { checksOf, nothingPlanned, type PlannedFacts } from '../gates/planned-facts.ts';
import { machineChecksFailed } from '../preflight/check-faults.ts';
import { describeBlockers } from '../preflight/run-checks.ts';
import { configureMachine } from '../steps/configure-machine.ts';
import { type InstallProgress, installProgress } from '../steps/install-progress.ts';
import type { InstallDeps } from './install-plan.ts';

/** What a run may write. Nothing is allowed until a plan has been approved. */
export interface InstallPermit {
  /** The disk that the operator approved, by machine name. */
  readonly approved?: ReadonlyMap<string, DiskId>;
  readonly planned?: PlannedFacts;
}

/**
 * The default number of parallel installs. Each pulls the installer image (about 100 MB) through the same registry and
 * uplink. Twenty saturate 1 Gbit/s for about 15 s, and more would only slow each other down.
 */
const defaultParallelInstalls = 20;

/** Connects the install steps to the real machines, cluster and local files. */
export function installDeps(
  open: OpenRack,
  { approved = new Map(), planned = nothingPlanned }: InstallPermit = {},
): InstallDeps {
  const { secrets, watch, accessFiles, memory } = open;
  const { files, clock } = open.ports;
  const { talos, etcdCluster, kube } = open.cluster;
  const { emit, parallel = defaultParallelInstalls } = open.options;
  const { spec } = open.options.rackFile;
  const find = machineFinder({ spec, ...watch });
  const recordConfig = configRecorder(spec, open);

  /** Connects with the cluster credentials or, in maintenance mode, pinned to the certificate that was observed. */
  const reach = async ({ address, mode, fingerprint = '' }: TalosObservation): Promise<TalosClient | undefined> => {
    if (mode === 'maintenance') return connectTalos({ address, pinned: await pinTalos({ address }, fingerprint) });
    const keys = await secrets.keys();
    return keys === undefined ? undefined : connectTalos({ address, keys });
  };
  const progresses = new Map<string, InstallProgress>();
  const progressOf = (entry: MachineSpec): InstallProgress => {
    const known = progresses.get(entry.name) ?? installProgress({ connect: reach });
    progresses.set(entry.name, known);
    return known;
  };

  const written = (what: string) => (path: string) => emit({ type: 'file.written', path, what });
  const controlPlanes = spec.machines.filter((entry) => entry.role === 'controlplane');
  const endpoints = controlPlanes.map((entry) => entry.address);

  return {
    spec,
    secrets: {
      path: secrets.path,
      exists: async () => (await secrets.read()) !== undefined,
      mint: () => secrets.mint(),
    },
    talos,
    recordConfig,
    warn: (reason) => emit({ type: 'plan.doubted', reason }),
    machine: (name) => {
      const entry = spec.machines.find((one) => one.name === name);
      if (entry === undefined) throw new Error(`the rack file has no machine ${name}`);
      const schematic = installerSchematic(talosOf(spec, entry));
      const blockers = describeBlockers(checksOf(planned, name));
      return {
        entry,
        talosVersion: spec.talos.version,
        ...(schematic === undefined ? {} : { schematic }),
        approved: approved.get(name),
        ...(blockers.length === 0 ? {} : { refused: machineChecksFailed({ name, failed: blockers }) }),
        gates: installGates(entry, planned, open),
        find,
        clock,
        progress: progressOf(entry),
        parallel,
        configure: async (observation, signal) => {
          const bundle = await secrets.read();
          if (bundle === undefined) throw noKeys({ path: secrets.path });
          // Make sure that the client credentials work before any machine is given their CA.
          await secrets.keys();
          // The config contains the cluster secrets, so pin the connection to the machine that was inspected.
          const { address, fingerprint = '' } = observation;
          const client = connectTalos({ address, pinned: await pinTalos({ address }, fingerprint, { signal }) });
          const record = (disk: Disk, id: DiskId) => memory.recordDiskLayout(name, disk, id);
          const job = {
            spec,
            entry,
            observation,
            secrets: bundle,
            approved: approved.get(name),
            recordDiskLayout: record,
            recordConfig: (config: string) => recordConfig(name, { config, running: '' }),
          };
          await configureMachine(job, client, signal).finally(() => client.close());
        },
      };
    },
    vitals: (entry, signal) => talos(entry, (client) => readTalosNodeHealth(client, { signal })),
    etcd: {
      queryEtcd: (entry, signal) => talos(entry, (client) => readEtcdState(client, signal)).catch(unreachableView),
      bootstrap: (entry, signal) =>
        talos(entry, (client) => client.bootstrap({ signal })).catch(ignoreAlreadyBootstrapped),
    },
    etcdCluster,
    talosconfig: {
      what: 'talosconfig',
      path: accessFiles.talosconfig,
      files,
      isCurrent: async (text) => isForCluster(text, (await secrets.read())?.osCa.crt, endpoints),
      make: async () => {
        const keys = await secrets.keys();
        if (keys === undefined) throw noKeys({ path: secrets.path });
        return renderTalosconfig({ cluster: spec.name, endpoints, keys });
      },
      onWritten: written('Talos API credentials'),
    },
    kubeconfig: {
      what: 'kubeconfig',
      path: accessFiles.kubeconfig,
      files,
      isCurrent: async (text) => isForCluster(text, (await secrets.read())?.kubernetesCa.crt, [apiEndpoint(spec)]),
      // Any control plane can generate it, and one may be down.
      make: (signal) => queryAny(controlPlanes, (entry) => talos(entry, (client) => client.kubeconfig({ signal }))),
      onWritten: written('Kubernetes API credentials'),
    },
    kube,
    ...(spec.airGap && { loadRegistries: (more) => loadBundle(open, more) }),
    ownClock: localClockGate(spec, open.ports, planned),
  };
}

/** Whether a talosconfig or kubeconfig is for this cluster: it contains the CA and the endpoints. */
const isForCluster = (text: string, ca: string | undefined, places: readonly string[]) =>
  ca !== undefined && [encodePem(ca), ...places].every((part) => text.includes(part));

function unreachableView(thrown: unknown): EtcdView {
  if (thrown instanceof Fault && thrown.kind === 'environment') return { kind: 'unclear', reason: thrown.message };
  throw thrown;
}

/**
 * Ignores the error for a machine whose etcd already has data. The bootstrap has then happened, and the next check
 * confirms it.
 */
function ignoreAlreadyBootstrapped(thrown: unknown): void {
  if (thrown instanceof Fault && thrown.code === 'talos/already-exists') return;
  throw thrown;
}
