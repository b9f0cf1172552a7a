import { Fault } from '../../core/fault.ts';
import type { Disk, TalosObservation } from '../../core/machines/machine.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { askAny } from '../../rack/access/ask-any.ts';
import type { EtcdView } from '../../rack/access/ask-etcd.ts';
import { askEtcd } from '../../rack/access/ask-etcd.ts';
import { noKeys } from '../../rack/access/cluster-access.ts';
import { machineFinder } from '../../rack/machines/choosing/find-machine.ts';
import type { DiskId } from '../../rack/machines/choosing/resolve-disk.ts';
import { configKeeper } from '../../rack/memory/config-keeper.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import {
  connectTalos,
  encodePem,
  installerSchematic,
  pinTalos,
  readVitals,
  renderTalosconfig,
  type TalosClient,
} from '../../talos/index.ts';
import { machineUnfit } from '../checks/check-faults.ts';
import { obstaclesIn } from '../checks/run-checks.ts';
import { installGates } from '../gates/install-gates.ts';
import { ownClockGate } from '../gates/own-clock-gate.ts';
import { nothingPlanned, type PlannedFacts } from '../gates/planned-facts.ts';
import { configureMachine } from '../steps/configure-machine.ts';
import { type InstallProgress, installProgress } from '../steps/install-progress.ts';
import type { InstallSite } from './install-plan.ts';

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
const installsAtOnce = 20;

/** Connects the install steps to the real machines, cluster and local files. */
export function openSite(
  open: OpenRack,
  { approved = new Map(), planned = nothingPlanned }: InstallPermit = {},
): InstallSite {
  const { secrets, watch, accessFiles, memory } = open;
  const { files, clock } = open.ports;
  const { talos, etcdCluster, kube } = open.cluster;
  const { emit, parallel = installsAtOnce } = open.options;
  const { spec } = open.options.rackFile;
  const find = machineFinder({ spec, ...watch });
  const keepConfig = configKeeper(spec, open);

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
  const schematic = installerSchematic(spec);

  return {
    spec,
    secrets: {
      path: secrets.path,
      exists: async () => (await secrets.read()) !== undefined,
      mint: () => secrets.mint(),
    },
    talos,
    keepConfig,
    tell: (reason) => emit({ type: 'plan.doubted', reason }),
    machine: (name) => {
      const entry = spec.machines.find((one) => one.name === name);
      if (entry === undefined) throw new Error(`the rack file has no machine ${name}`);
      const obstacles = obstaclesIn(planned.checks.filter(({ machine }) => machine === name));
      return {
        entry,
        talosVersion: spec.talos.version,
        ...(schematic === undefined ? {} : { schematic }),
        approved: approved.get(name),
        ...(obstacles.length === 0 ? {} : { refused: machineUnfit({ name, failed: obstacles }) }),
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
          const keep = (disk: Disk, id: DiskId) => memory.keepDisk(name, disk, id);
          const job = {
            spec,
            entry,
            observation,
            secrets: bundle,
            approved: approved.get(name),
            keepDisk: keep,
            keepConfig: (config: string) => keepConfig(name, { config, running: '' }),
          };
          await configureMachine(job, client, signal).finally(() => client.close());
        },
      };
    },
    vitals: (entry, signal) => talos(entry, (client) => readVitals(client, { signal })),
    etcd: {
      askEtcd: (entry, signal) => talos(entry, (client) => askEtcd(client, signal)).catch(viewOfSilence),
      bootstrap: (entry, signal) => talos(entry, (client) => client.bootstrap({ signal })).catch(forgiveRepetition),
    },
    etcdCluster,
    talosconfig: {
      what: 'talosconfig',
      path: accessFiles.talosconfig,
      files,
      isCurrent: async (text) => holds(text, (await secrets.read())?.osCa.crt, endpoints),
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
      isCurrent: async (text) =>
        holds(text, (await secrets.read())?.kubernetesCa.crt, [`https://${spec.network.vip}:6443`]),
      // Any control plane can generate it, and one may be down.
      make: (signal) => askAny(controlPlanes, (entry) => talos(entry, (client) => client.kubeconfig({ signal }))),
      onWritten: written('Kubernetes API credentials'),
    },
    kube,
    ownClock: ownClockGate(spec, open.ports, planned),
  };
}

/** Whether a talosconfig or kubeconfig is for this cluster: it contains the CA and the endpoints. */
const holds = (text: string, ca: string | undefined, places: readonly string[]) =>
  ca !== undefined && [encodePem(ca), ...places].every((part) => text.includes(part));

function viewOfSilence(thrown: unknown): EtcdView {
  if (thrown instanceof Fault && thrown.kind === 'environment') return { kind: 'unclear', reason: thrown.message };
  throw thrown;
}

/**
 * Ignores the error for a machine whose etcd already has data. The bootstrap has then happened, and the next check
 * confirms it.
 */
function forgiveRepetition(thrown: unknown): void {
  if (thrown instanceof Fault && thrown.code === 'talos/already-exists') return;
  throw thrown;
}
