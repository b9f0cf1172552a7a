import { connect } from 'node:net';
import { nodeClock } from '../bin/adapters/host/node-clock.ts';
import { nodeRandom } from '../bin/adapters/host/node-random.ts';
import { millis } from '../core/values/millis.ts';
import { createAdminKeys, renderMachineConfig, type TalosKeys } from '../talos/index.ts';
import { ClusterFabric } from './cluster-fabric.ts';
import { SimDisk } from './disk/sim-disk.ts';
import { type LabOptions, labMachines, labSecrets, labSpec } from './lab-scenario.fixture.ts';
import { runTalos } from './node/sim-talos.ts';
import type { BootFrom, LimitedFault, TalosHost } from './node/talos-host.ts';
import type { TalosNode } from './node/talos-node.ts';
import { seededRandom } from './seeded-random.ts';
import { noCounts } from './statistics.ts';
import { MachineTime } from './time/machine-time.ts';
import { shareTime } from './time/shared-time.ts';

/** A single control plane that starts at the kernel, without a rack, firmware or boot server. */
export interface LoneNode {
  readonly address: string;
  readonly keys: TalosKeys;
  /** The current boot. */
  readonly node: TalosNode;
  readonly disks: SimDisk[];
  /** A machine config for the node. */
  readonly config: string;
  /** Injects a fault for the next `times` occurrences. */
  inflict(fault: LimitedFault, times: number): void;
  /** Resolves when the next boot starts. */
  nextBoot(): Promise<TalosNode>;
  /** Powers the machine off and on; it boots from its disk. */
  powerCycle(): Promise<void>;
  /** Resolves when the API is reachable at this address (default: the node's). */
  served(address?: string): Promise<void>;
  close(): Promise<void>;
}

/** Removes `advertisedSubnets` from a config, so that etcd also listens on the VIP. */
export const etcdOnVip = (config: string): string => config.replace(/ +advertisedSubnets:\n(?: +- .*\n)+/, '');

/**
 * Resolves when the node's API is reachable. `net` is the second octet of its address, as for a lab. With
 * `isInstalled`, it boots from a disk that has a config.
 */
export async function startLoneNode(options: {
  readonly net: number;
  readonly talosVersion: string;
  readonly isInstalled: boolean;
  /** Default: 50. */
  readonly speed?: number;
  readonly faults?: NonNullable<LabOptions['faults']>;
  /** Edits the text of the machine config. */
  readonly patch?: (config: string) => string;
}): Promise<LoneNode> {
  const { talosVersion, isInstalled, speed = 50, patch = (text: string): string => text } = options;
  const [machine] = labMachines(options);
  if (machine === undefined) throw new RangeError('the lab has no control plane');
  const spec = labSpec(options, [machine]);
  const [own] = spec.machines;
  if (own === undefined) throw new RangeError('the rack file has no machine');
  const secrets = await labSecrets();
  const keys = await createAdminKeys(secrets, { clock: nodeClock, random: nodeRandom });
  const disks = machine.disks.map((disk) => new SimDisk(disk));
  const installDisk = { name: 'nvme0n1', path: '/dev/nvme0n1', sizeBytes: 480_000_000_000n, signatures: [] };
  const config = patch(
    renderMachineConfig({
      ...{ spec, machine: own, secrets, link: 'eth0' },
      installDisk: { ...installDisk, serial: 'cp-1-disk-0', transport: 'nvme', rotational: false, readOnly: false },
    }),
  );
  if (isInstalled) disks[0]?.writeTalos(talosVersion, config);

  const off = new AbortController();
  const shared = shareTime({ speed });
  const time = new MachineTime(
    shared.clock,
    machine.faults.find((fault) => fault.kind === 'clock-skew'),
  );
  const { clock } = time;
  const random = seededRandom(`lone ${talosVersion}`);
  const left = new Map<LimitedFault, number>();
  let booted = Promise.withResolvers<TalosNode>();
  let node: TalosNode | undefined;
  const host: TalosHost = {
    ...{ machine, disks, clock, time, random, prefixLength: 16, fluxInstallsCni: false, counters: noCounts() },
    fabric: new ClusterFabric({ clock, random, signal: off.signal, startControllers: () => undefined }),
    lease: () => Promise.resolve(machine.leasedAddress),
    console: () => undefined,
    strikes(fault) {
      const times = left.get(fault) ?? 0;
      left.set(fault, times - 1);
      return times > 0;
    },
  };
  const onBoot = (started: TalosNode) => {
    node = started;
    booted.resolve(started);
    booted = Promise.withResolvers();
  };
  const first = booted.promise;
  let power = new AbortController();
  const live = async (begin: BootFrom) => {
    const { signal } = power;
    let end = await runTalos(host, begin, signal, onBoot);
    while (end !== 'off' && !signal.aborted) {
      const isOnDisk = disks.some(({ install }) => install !== undefined);
      end = await runTalos(host, isOnDisk ? (end === 'kexec' ? end : 'disk') : 'network', signal, onBoot);
    }
  };
  let life = live(isInstalled ? 'kexec' : 'network');
  await Promise.race([first, life]);
  const address = isInstalled ? own.address : machine.leasedAddress;
  const served = async (at = address) => {
    while (!(await isServed(at)) && !off.signal.aborted) await nodeClock.sleep(millis(10));
  };
  await served();
  return {
    ...{ keys, disks, config, address },
    get node() {
      if (node === undefined) throw new Error('the node has not booted');
      return node;
    },
    inflict: (fault, times) => void left.set(fault, times),
    nextBoot: () => booted.promise,
    served,
    async powerCycle() {
      power.abort();
      await life;
      power = new AbortController();
      life = live('disk');
    },
    async close() {
      power.abort();
      off.abort();
      await life;
      await shared.close();
    },
  };
}

const isServed = (host: string) =>
  new Promise<boolean>((resolve) => {
    const socket = connect({ host, port: 50_000 }, () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
