import { createServer } from 'node:net';
import type { Clock } from '../core/ports.ts';
import type { ResponseDelay } from './api/response-delay.ts';
import { serveBmc } from './bmc/serve-bmc.ts';
import { ClusterFabric } from './cluster-fabric.ts';
import type { SimDisk } from './disk/sim-disk.ts';
import { runFlux } from './kubernetes/flux/flux-controllers.ts';
import { runVolumes } from './linstor/run-volumes.ts';
import { SimLinstor } from './linstor/sim-linstor.ts';
import type { InjectedFailure } from './node/injected-failures.ts';
import type { RackSnapshot } from './rack-snapshot.ts';
import { restoreRack } from './restore-rack.ts';
import { bmcAddressOf, type RackScenario } from './scenario.ts';
import { seededRandom } from './seeded-random.ts';
import { SimMachine } from './sim-machine.ts';
import type { RackStatistics } from './statistics.ts';
import { scaledClock } from './time/scaled-clock.ts';
import { systemClock } from './time/system-clock.ts';

export interface SimRack {
  /** Powers on every machine that is off. */
  powerOn(): void;
  /** Controls one machine's power, disks and failures. */
  machine(name: string): {
    readonly disks: SimDisk[];
    readonly drive: SimMachine['drive'];
    readonly isOn: boolean;
    powerOn(): void;
    powerOff(): Promise<void>;
    /** Freezes the machine: it is powered on but unreachable. */
    hang(): Promise<void>;
    ail(failure: InjectedFailure): void;
    /** Writes a line to the kernel log of the running Talos. */
    log(line: string): void;
    /** Slows down its Talos API until it reboots. `undefined` restores its speed. */
    delayResponses(delay: ResponseDelay | undefined): void;
    /** Makes the running Talos notice a change of `disks`. */
    rescanDisks(): void;
  };
  /** Stops or restarts all Kubernetes API servers, leaving etcd running. Resolves when the change has taken effect. */
  setKubernetes(state: 'up' | 'down'): Promise<void>;
  /** Delays new connections to the Talos API by this round-trip time, in real milliseconds. */
  setRoundTrip(millis: number): void;
  /** Raises the NOSPACE alarm on every etcd member. */
  fillEtcd(): void;
  statistics(): RackStatistics;
  /** Copies the persistent state of a rack that has just been installed. */
  snapshot(): RackSnapshot;
  /** Loads a snapshot into a rack that was never powered on, and resolves when its cluster is running. */
  restore(snapshot: RackSnapshot): Promise<void>;
  /** Stops everything and closes all sockets. Rejects if a part of the simulator crashed. */
  close(): Promise<void>;
}

/**
 * The maximum speed of network timeouts. At this speed a machine still waits longer for a lost TFTP packet than a
 * real-time boot server takes to retransmit it: RFC 1350 leaves that to the server, and one second is usual.
 */
const maxTimeoutSpeed = 4;

/**
 * Starts a rack of powered-off simulated machines on loopback addresses. It interacts with Rackwright only through
 * sockets: the boot server's DHCP, TFTP and HTTP, the Talos API on port 50000 of each machine, and the Kubernetes API
 * on port 6443 of each control plane and the VIP. Rejects if another rack uses the addresses. `clock` must already run
 * at the scenario's speed; the default is the scaled system clock.
 */
export async function startRack(
  scenario: RackScenario,
  clock: Clock = scaledClock(systemClock, scenario.speed),
): Promise<SimRack> {
  const timeoutClock = scaledClock(clock, Math.min(1, maxTimeoutSpeed / scenario.speed));
  const place = await reserveAddresses(scenario.lan.dhcpServer);
  const end = new AbortController();
  const crashes: unknown[] = [];
  const random = seededRandom(`${scenario.seed}/etcd`);
  const controllers: Promise<void>[] = [];
  const fabric = new ClusterFabric({
    clock,
    random,
    signal: end.signal,
    startControllers: (store, signal) => {
      const linstor = new SimLinstor(
        machines.map(({ scenario: { name }, disks }) => ({ name, disks })),
        store,
      );
      store.workloads.programs.set('linstor-controller', (...args) => linstor.answer(...args));
      for (const life of [runFlux(store, { clock, signal }), runVolumes(store, linstor, { clock, signal })])
        controllers.push(life.catch((reason: unknown) => void crashes.push(reason)));
    },
  });
  const machines: readonly SimMachine[] = scenario.machines.map(
    (machine) => new SimMachine(machine, { scenario, clock, timeoutClock, fabric }),
  );
  const powerOn = (machine: SimMachine) => machine.powerOn((reason) => crashes.push(reason));
  const { bmc } = scenario;
  const boards = await Promise.all(
    bmc === undefined
      ? []
      : machines.map((machine) => {
          const { uuid } = machine.scenario;
          const board = {
            uuid,
            drive: machine.drive,
            isOn: () => machine.isOn,
            on: () => powerOn(machine),
            off: () => machine.powerOff(),
            netbootOnce: () => machine.netbootOnce(),
          };
          return serveBmc(board, bmcAddressOf(machine.scenario), bmc);
        }),
  );

  return {
    powerOn: () => machines.forEach(powerOn),
    machine(name) {
      const found = machines.find((machine) => machine.scenario.name === name);
      if (found === undefined) throw new RangeError(`no machine ${name} in this rack`);
      return {
        disks: found.disks,
        drive: found.drive,
        get isOn() {
          return found.isOn;
        },
        powerOn: () => powerOn(found),
        powerOff: () => found.powerOff(),
        hang: () => found.hang(),
        ail: (failure) => found.ail(failure),
        log: (line) => found.log(line),
        delayResponses: (delay) => found.delayResponses(delay),
        rescanDisks: () => found.rescanDisks(),
      };
    },
    setKubernetes: (state) => fabric.setKubernetes(state),
    setRoundTrip(millis) {
      fabric.roundTrip = millis;
    },
    fillEtcd: () => fabric.fillEtcd(),
    snapshot() {
      const installed = machines.filter(({ node }) => node?.isConfigured === true);
      return structuredClone({
        machines: new Map(installed.map((machine) => [machine.scenario.name, machine.snapshot()])),
        clusters: fabric.snapshot(),
      });
    },
    restore: (snapshot) => restoreRack(structuredClone(snapshot), { machines, fabric, clock, crashes }),
    statistics: () => ({
      machines: new Map(machines.map((machine) => [machine.scenario.name, machine.statistics])),
      bootstraps: fabric.etcd.clusters.length,
      refusedBootstraps: fabric.refusedBootstraps,
      unsafeRemovals: fabric.etcd.clusters.reduce((sum, one) => sum + one.unsafeRemovals, 0),
      replacedMembers: fabric.etcd.clusters.reduce((sum, one) => sum + one.replacedMembers, 0),
      departures: fabric.departures,
      etcdMembers: fabric.etcd.clusters.flatMap((cluster) =>
        [...cluster.members.values()].map(({ id, hostname, isLearner }) => ({
          clusterId: cluster.id.toString(16),
          memberId: id.toString(16),
          hostname,
          isLearner,
        })),
      ),
    }),
    async close() {
      end.abort();
      await Promise.all(boards.map((board) => board.close()));
      await Promise.all(machines.map((machine) => machine.powerOff()));
      await Promise.all(controllers);
      await place.close();
      if (crashes.length > 0) throw new AggregateError(crashes, 'the simulated rack crashed');
    },
  };
}

/** Reserves the rack's addresses while it runs, so that a second rack fails at once instead of partly working. */
async function reserveAddresses(address: string): Promise<{ close(): Promise<void> }> {
  const server = createServer((socket) => socket.destroy());
  await new Promise<void>((resolve, reject) => {
    server.once('error', (reason) =>
      reject(new Error(`a simulated rack is already running on ${address}`, { cause: reason })),
    );
    server.listen(50_000, address, resolve);
  });
  return {
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
      }),
  };
}
