import type { Clock } from '../core/ports.ts';
import type { ResponseDelay } from './api/response-delay.ts';
import { showBootMenu } from './bmc/boot-menu.ts';
import { serialConsole } from './bmc/serial-console.ts';
import { VirtualDrive } from './bmc/virtual-drive.ts';
import type { ClusterFabric } from './cluster-fabric.ts';
import { SimDisk } from './disk/sim-disk.ts';
import { connectToLan } from './network/lan-relay.ts';
import { bootFromNetwork, type FirmwareDeps } from './network/sim-firmware.ts';
import { leaseAddress } from './network/talos-dhcp.ts';
import { type InjectedFailure, injectedFailures } from './node/injected-failures.ts';
import { runTalos } from './node/sim-talos.ts';
import { type BootFrom, type LimitedFault, limitedFaults, type TalosHost } from './node/talos-host.ts';
import type { TalosNode } from './node/talos-node.ts';
import { type MachineSnapshot, restoreDisk, snapshotDisk } from './rack-snapshot.ts';
import { bmcAddressOf, type MachineFault, type MachineScenario, type RackScenario } from './scenario.ts';
import { seededRandom } from './seeded-random.ts';
import { type MachineStatistics, noCounts } from './statistics.ts';
import { MachineTime } from './time/machine-time.ts';
import { pace } from './time/pace.ts';
import { scaledClock } from './time/scaled-clock.ts';
import { aborted, sleepUnlessAborted } from './time/sleep-unless-aborted.ts';

interface RackOfMachine {
  readonly scenario: RackScenario;
  readonly clock: Clock;
  /** Clock for timeouts on the boot server, which does not run at the simulation's speed. */
  readonly timeoutClock: Clock;
  readonly fabric: ClusterFabric;
}

/** One simulated machine: power, firmware, disks and Talos. Disk contents survive a power cycle. */
export class SimMachine {
  readonly scenario: MachineScenario;
  readonly disks: SimDisk[];
  readonly drive = new VirtualDrive();
  readonly #counters = noCounts();
  readonly #rack: RackOfMachine;
  readonly #host: TalosHost;
  #node: TalosNode | undefined;
  #power: { readonly off: AbortController; readonly life: Promise<unknown> } | undefined;

  constructor(scenario: MachineScenario, rack: RackOfMachine) {
    this.scenario = scenario;
    this.disks = scenario.disks.map((disk) => new SimDisk(disk));
    this.#rack = rack;
    this.#host = this.#asHost();
  }

  get statistics(): MachineStatistics {
    const wipes = this.disks.map(({ hardware, wipes }) => [hardware.serial ?? hardware.path, wipes] as const);
    const upgrades = this.disks.flatMap(({ install }) => install?.boot.written ?? []);
    return { ...this.#counters, wipes: new Map(wipes), upgrades };
  }

  get isOn(): boolean {
    return this.#power !== undefined;
  }

  /** Counts a BMC network boot override. The firmware tries the network first anyway. */
  netbootOnce(): void {
    this.#counters.networkOverrides += 1;
  }

  /** The Talos that is running, or ran last. */
  get node(): TalosNode | undefined {
    return this.#node;
  }

  snapshot(): MachineSnapshot {
    const holdsVip = this.#node?.heldVip !== undefined;
    return { disks: this.disks.map(snapshotDisk), counters: this.#counters, holdsVip };
  }

  /** Restores the disks and starts their Talos by kexec, as after an install. That boot is not counted again. */
  restore({ disks, counters }: MachineSnapshot, onCrash: (reason: unknown) => void): void {
    for (const [index, disk] of this.disks.entries()) if (disks[index] !== undefined) restoreDisk(disk, disks[index]);
    this.powerOn(onCrash, true);
    Object.assign(this.#counters, counters, { talosBoots: counters.talosBoots - 1 });
  }

  powerOn(onCrash: (reason: unknown) => void, skipsFirmware = false): void {
    if (this.#power !== undefined) return;
    const off = new AbortController();
    this.#counters.powerOns += 1;
    const life =
      this.#fault('dead') === undefined ? this.#live(off.signal, skipsFirmware).catch(onCrash) : aborted(off.signal);
    const power = { off, life };
    this.#power = power;
    // A machine that shut itself down can be powered on again.
    void life.then(() => {
      if (this.#power === power) this.#power = undefined;
    });
  }

  /** Resolves when the machine has stopped and its sockets are closed. */
  async powerOff(): Promise<void> {
    const power = this.#power;
    power?.off.abort();
    await power?.life;
    this.#power = undefined;
  }

  /** Freezes the machine with its power on, as after a kernel crash. */
  async hang(): Promise<void> {
    await this.powerOff();
    const off = new AbortController();
    this.#power = { off, life: aborted(off.signal) };
  }

  ail(failure: InjectedFailure): void {
    if (this.#node === undefined) throw new Error(`${this.scenario.name} has never booted`);
    injectedFailures[failure](this.#node);
  }

  log(line: string): void {
    this.#node?.say(line);
  }

  delayResponses(delay: ResponseDelay | undefined): void {
    if (this.#node === undefined) throw new Error(`${this.scenario.name} has never booted`);
    this.#node.responseDelay = delay;
  }

  /** Makes the running Talos notice that a test has changed `disks`. */
  rescanDisks(): void {
    this.#node?.change({});
  }

  /** Boot order: virtual media if the BMC selects it, then network, then disk, then start over. */
  async #live(signal: AbortSignal, skipsFirmware: boolean): Promise<void> {
    const host = this.#host;
    const world = this.#worldFor(host, signal);
    const onBoot = (node: TalosNode) => {
      this.#node = node;
    };
    const runUntilOff = async (from: BootFrom) => {
      let end = await runTalos(host, from, signal, onBoot);
      while (end === 'kexec') end = await runTalos(host, 'kexec', signal, onBoot);
      return end === 'off';
    };
    if (skipsFirmware && (await runUntilOff('kexec'))) return;
    while (await sleepUnlessAborted(host.random.around(pace.powerOnSelfTest), host.clock, signal)) {
      if (this.drive.isNextBoot && (await this.drive.boot())) {
        // The ISO has `talos.halt_if_installed`.
        if (this.disks.some(({ install }) => install?.config !== undefined)) return aborted(signal);
        if (await runUntilOff('network')) return;
        continue;
      }
      const isFetched = await bootFromNetwork(world);
      if (isFetched) this.#counters.networkBoots += 1;
      else if (!this.disks.some((disk) => disk.install !== undefined && disk.isBootable)) continue;
      else await this.#showMenu(signal);
      if (await runUntilOff(isFetched ? 'network' : 'disk')) return;
    }
  }

  /** Shows the boot menu only if there is a serial console and more than one entry. */
  async #showMenu(signal: AbortSignal): Promise<void> {
    const { bmc } = this.#rack.scenario;
    const boot = this.disks.find(({ install }) => install !== undefined)?.install?.boot;
    if (bmc !== undefined && boot !== undefined && boot.files.size > 1)
      await showBootMenu(boot, `${bmc.consoles}/${bmcAddressOf(this.scenario)}`, signal);
  }

  #asHost(): TalosHost {
    const { scenario, clock, fabric } = this.#rack;
    const random = seededRandom(`${scenario.seed}/${this.scenario.name}`);
    const left = Object.fromEntries(limitedFaults.map((kind) => [kind, this.#fault(kind)?.times ?? 0])) as Record<
      LimitedFault,
      number
    >;
    const time = new MachineTime(this.#slowed(clock), this.#fault('clock-skew'));
    const host: TalosHost = {
      machine: this.scenario,
      disks: this.disks,
      prefixLength: scenario.lan.prefixLength,
      fluxInstallsCni: scenario.fluxInstallsCni,
      pulls: scenario.pulls,
      clock: time.clock,
      time,
      random,
      fabric,
      counters: this.#counters,
      console: serialConsole(this.#rack.scenario, this.scenario),
      lease: (signal) => leaseAddress(this.#worldFor(host, signal)),
      strikes: (fault) => left[fault]-- > 0,
    };
    return host;
  }

  #worldFor(host: TalosHost, signal: AbortSignal): FirmwareDeps {
    const timeoutClock = this.#slowed(this.#rack.timeoutClock);
    const { machine, random, clock } = host;
    return { machine, random, clock, timeoutClock, signal, plug: (onDhcp) => this.#plug(host, onDhcp) };
  }

  #slowed(clock: Clock): Clock {
    return scaledClock(clock, 1 / (this.#fault('slow')?.factor ?? 1));
  }

  #plug({ random, machine }: TalosHost, onDhcp: Parameters<FirmwareDeps['plug']>[0]) {
    const { bootServer, lan } = this.#rack.scenario;
    const rate = this.#fault('lossy')?.rate ?? 0;
    return connectToLan({
      mac: machine.mac,
      leasedAddress: machine.leasedAddress,
      lan,
      bootServer,
      loses: () => rate > 0 && random.fraction() < rate,
      onDhcp,
    });
  }

  #fault<Kind extends MachineFault['kind']>(kind: Kind) {
    return this.scenario.faults.find((fault): fault is MachineFault & { kind: Kind } => fault.kind === kind);
  }
}
