import type { Emit } from '../../../core/event.ts';
import { type Fault, faultFrom } from '../../../core/fault.ts';
import {
  identityMacs,
  type Machine,
  type MachineId,
  machineIdOf,
  type TalosObservation,
} from '../../../core/machines/machine.ts';
import {
  affectedMachines,
  connectedMachines,
  emptyRack,
  type Fact,
  forgetMachines,
  latestFactTime,
  machinesWithUuid,
  machineWithMac,
  macsOfFact,
  observe,
  type Rack,
} from '../../../core/machines/rack.ts';
import type { Clock } from '../../../core/ports.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../../core/values/mac-address.ts';
import { type Millis, millis, minutes, seconds } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { canBeSelectedByClass } from '../../file/classes/match-class.ts';
import { selectorClasses } from '../../file/classes/selector-classes.ts';
import { describeConflict } from '../describe-conflict.ts';
import { describeHardware } from '../describe-hardware.ts';
import type { InspectAddress } from '../matching/find-machine.ts';
import { listedMachineMatcher } from '../matching/listed-machines.ts';
import { entriesOf, reasonToHold, resolveMachine } from '../matching/resolve-machines.ts';
import { UnlistedMachines } from '../matching/unlisted-machines.ts';
import { addressesOf } from './addresses-of.ts';
import type { ReadTalos } from './read-talos.ts';
import type { SubnetScan } from './scan-subnets.ts';

/** Why the Talos API at an address could not be read. */
export type ReadFailure = Pick<Fault, 'code' | 'message'>;

/** The current view of the rack, fed by passively observed facts and by polling. */
export interface RackWatch {
  rack(): Rack;
  observe(fact: Fact): void;
  /** Why the last read of an address failed; `undefined` if it succeeded or none was attempted. */
  lastFailure(address: string): ReadFailure | undefined;
  /** Whether a read of this address has completed, successfully or not. */
  wasInspected(address: string): boolean;
  /** Inspects one address now and records the result, or the failure, as a fact. */
  readonly inspect: InspectAddress;
  /** Postpones the polling of addresses that steps are about to read. */
  leaveToSteps(addresses: readonly string[]): void;
  /** Polls all relevant addresses until the signal aborts. */
  scout(every: Millis, signal: AbortSignal): Promise<void>;
}

export interface RackWatchOptions {
  readonly spec: RackSpec;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly read: ((address: string, signal: AbortSignal) => Promise<TalosObservation>) &
    Partial<Pick<ReadTalos, 'close'>>;
  /** Additional addresses given by the operator. */
  readonly addresses?: readonly string[];
  /** A scan of the operator's ranges for undiscovered machines. */
  readonly scan?: SubnetScan;
  /** A scan of the rack's own subnet, repeated while a machine may be missing. */
  readonly nearby?: SubnetScan;
  /** Also discover machines that the rack file does not list. */
  readonly isOpenToAll?: boolean;
  /** Called whenever a relevant machine is seen. */
  readonly remember: (machine: Machine) => void;
  /** Called when a machine is evicted to bound memory. */
  readonly forget?: (machine: Machine) => void;
}

/** Drops the boot request recorded by an earlier run, which says nothing about this one. */
function withoutBoot(fact: Fact & { readonly kind: 'known' }): Fact {
  const { boot: _, ...machine } = fact.machine;
  return { ...fact, machine };
}

const scanInterval: Millis = seconds(30);

/**
 * Limit on machines that report an entry's UUID with unlisted MAC addresses. Two are already enough to hold each other.
 */
const maxSameUuid = 8;

/** How often a scan inspects a machine again that is not in the rack file. */
const unlistedPollInterval: Millis = minutes(5);

/**
 * Rate limit for polling: a whole rack at once, but a thousand machines in rounds of 20 s, so that boot requests are
 * still served. A step that waits for one machine polls it more often.
 */
const pollBatchSize = 20;
/** The number of addresses from which that limit applies. */
const largeRack = 10 * pollBatchSize;
const minPollInterval: Millis = millis(200);

/** Running cluster members are polled rarely, because a step that changes one polls it itself. */
const memberPollInterval = ({ machines }: RackSpec): Millis => seconds(Math.max(20, machines.length / 5));

/** A machine that waits in maintenance mode changes little, so in a large rack it is polled less often. */
const waitingPollInterval = ({ machines }: RackSpec): Millis => seconds(machines.length / 10);

/** Polling skips an address for this long after a step has read it. Steps poll every two seconds. */
const stepPollGrace: Millis = seconds(3);

export function watchRack(options: RackWatchOptions): RackWatch {
  const { spec, clock, emit, read, remember, addresses = [], scan, nearby } = options;
  let rack = emptyRack;
  const lastEmitted = new Map<MachineId, string>();
  const failures = new Map<string, ReadFailure>();
  const inspected = new Set<string>();
  const claimed = new Set<string>();
  /** When an unlisted machine was last inspected, by address. */
  const unlistedReadAt = new Map<string, number>();
  /** The monotonic time until which polling skips an address. */
  const skipUntil = new Map<string, number>();
  /** The same, for addresses that a step is reading. */
  const leftToStepsUntil = new Map<string, number>();
  const unnamed = new UnlistedMachines();
  const isNamed = listedMachineMatcher(spec);

  /** Filters out unrelated hosts that only requested a DHCP lease. */
  const isRelevant = (machine: Machine) =>
    machine.boot !== undefined || machine.talos !== undefined || entriesOf(machine, spec).length > 0;

  const hasNoNames = spec.machines.length === 0 && selectorClasses(spec).length === 0;

  /** Whether the machine could join this rack. Any other is held and not inspected. */
  const mayJoin = (machine: Machine) =>
    hasNoNames ||
    options.isOpenToAll === true ||
    [machine.uuid, ...(machine.claimed ?? [])].some((uuid) => isNamed({ macs: machine.macs, uuid })) ||
    canBeSelectedByClass(machine, spec);

  const withSameUuid = ({ uuid }: Machine) =>
    uuid === undefined ? [] : machinesWithUuid(rack, uuid).filter(({ macs }) => !isNamed({ macs }));

  /** Evicts excess machines with the same UUID, which any host can replay. Inspected machines are evicted last. */
  const evictSameUuid = (machine: Machine) => {
    const alike = withSameUuid(machine);
    if (alike.length <= maxSameUuid) return;
    const rank = ({ lastReading, lastSeen = 0 }: Machine) => (lastReading === undefined ? 0 : 2 ** 50) + lastSeen;
    const least = alike.reduce((one, other) => (rank(other) < rank(one) ? other : one));
    lastEmitted.delete(least.id);
    rack = forgetMachines(rack, least.macs);
  };

  const evictOldest = (macs: readonly MacAddress[]) => {
    for (const mac of macs) {
      const machine = machineWithMac(rack, mac);
      if (machine === undefined || isNamed(machine)) unnamed.leave(mac);
      if (machine === undefined) continue;
      if (isNamed(machine)) evictSameUuid(machine);
      else for (const oldest of unnamed.meet(mac, machine.lastReading?.observation)) evictUnlisted(oldest);
    }
  };

  const evictUnlisted = (mac: MacAddress) => {
    const machine = machineWithMac(rack, mac);
    if (machine?.lastReading !== undefined) options.forget?.(machine);
    lastEmitted.delete(machineIdOf(mac));
    rack = forgetMachines(rack, [mac]);
  };

  /** Emits `machine.found`. Without a rack file, unlisted machines are what discovery is looking for. */
  const emitFound = (machine: Machine & { readonly talos: TalosObservation }) => {
    const { talos, id, macs } = machine;
    const disks = talos.disks.filter(({ transport = '' }) => transport !== '').length;
    const count = plural(disks, 'disk');
    const about = [talos.stage, count, describeHardware(talos) || 'no hardware information'].join(', ');
    const [mac] = macs;
    if (mac === undefined || lastEmitted.get(id) === about) return;
    lastEmitted.set(id, about);
    emit({ type: 'machine.found', mac, address: talos.address, about });
  };

  /** Emits once per machine, because a spoofed request may be repeated any number of times. */
  const emitClaimed = ({ macs, uuid, claimed: [other] = [] }: Machine, name: string) => {
    if (other === undefined || claimed.has(name)) return;
    claimed.add(name);
    const reason =
      `a boot request used a MAC address of ${name} (${macs.join(' ')}) with UUID ${other}, but the machine reported ${String(uuid)}: ` +
      'either its firmware and Talos report different UUIDs, or another host is impersonating it. The machine is identified by its Talos response, so it is not held.';
    emit({ type: 'machine.claimed', machine: name, reason });
  };

  const emitChanges = (machine: Machine) => {
    if (!isRelevant(machine)) return;
    const isWorthIt = machine.boot !== undefined && mayJoin(machine) && withSameUuid(machine).length < 2;
    if (machine.talos !== undefined || isWorthIt) remember(machine);
    if (hasNoNames && describeConflict(machine) === undefined) {
      if (machine.talos !== undefined) emitFound({ ...machine, talos: machine.talos });
      return;
    }
    const held = reasonToHold(machine, spec, rack);
    const [entry] = entriesOf(machine, spec);
    if (entry !== undefined) emitClaimed(machine, entry.name);
    const { talos, address } = machine;
    const news = held ?? (talos === undefined ? undefined : `${talos.address} ${talos.mode} ${talos.stage}`);
    if (news === undefined || lastEmitted.get(machine.id) === news) return;
    lastEmitted.set(machine.id, news);
    const [mac] = machine.macs;
    if (held !== undefined && mac !== undefined) {
      emit({ type: 'machine.held', mac, ...(address === undefined ? {} : { address }), reason: held });
    } else if (entry !== undefined && talos !== undefined) {
      emit({ type: 'machine.observed', machine: entry.name, address: talos.address, stage: talos.stage });
    }
  };

  /** A strictly increasing timestamp, even if the host clock is set back. */
  const moment = () => Math.max(clock.now().getTime(), latestFactTime(rack) + 1);

  const learn = (fact: Fact) => {
    const macs = macsOfFact(fact, rack);
    const at = fact.at ?? moment();
    rack = observe(rack, { ...(fact.kind === 'known' ? withoutBoot(fact) : fact), at });
    evictOldest(macs);
    const isAbout = (machine: Machine) => machine.macs.some((mac) => macs.includes(mac)) || isNamed(machine);
    const joined = connectedMachines(rack, macs);
    // Many unknown machines may share a UUID. Unless the rack file lists it, a fact about one does not affect the
    // others.
    const isNamedUuid = joined.some(({ uuid }) => isNamed({ macs: [], uuid }));
    for (const machine of (isNamedUuid ? affectedMachines(rack, macs) : joined).filter(isAbout)) emitChanges(machine);
  };

  const inspect: InspectAddress = async (address, signal) => {
    const since = moment();
    try {
      const observation = await read(address, signal);
      const isMember = observation.mode === 'configured' && observation.stage === 'running';
      const isWaiting = observation.stage === 'maintenance' && !observation.disks.some(({ isUnprobed }) => isUnprobed);
      if (isMember) skipUntil.set(address, clock.monotonic() + memberPollInterval(spec));
      else if (isWaiting) skipUntil.set(address, clock.monotonic() + waitingPollInterval(spec));
      else skipUntil.delete(address);
      failures.delete(address);
      inspected.add(address);
      learn({ kind: 'talos', observation, since });
      const [mac] = identityMacs(observation);
      const machine = mac === undefined ? undefined : machineWithMac(rack, mac);
      if (machine !== undefined && mayJoin(machine)) unlistedReadAt.delete(address);
      else unlistedReadAt.set(address, moment());
      return observation;
    } catch (thrown) {
      if (!signal.aborted) {
        skipUntil.delete(address);
        // Only the first failure is a state change.
        const isFirstFailure = !failures.has(address);
        const { code, message } = faultFrom(thrown);
        failures.set(address, { code, message });
        inspected.add(address);
        if (isFirstFailure) {
          for (const machine of rack.machines.values())
            if (machine.talos !== undefined && addressesOf(machine, moment()).includes(address))
              learn({ kind: 'silent', id: machine.id, address });
        }
      }
      throw thrown;
    }
  };

  /** Scans repeatedly, so that machines that boot later are found in the next round. */
  const sweep = async (through: SubnetScan | undefined, isWorthIt: () => boolean, signal: AbortSignal) => {
    while (through !== undefined && !signal.aborted) {
      const isDue = (address: string) => moment() - (unlistedReadAt.get(address) ?? -Infinity) >= unlistedPollInterval;
      const inspectIfDue = async (address: string) => (isDue(address) ? inspect(address, signal) : undefined);
      if (isWorthIt()) await through(inspectIfDue, signal);
      await clock.sleep(scanInterval, signal);
    }
  };

  /** The addresses not inspected yet, however old. No install is planned until each has been inspected. */
  const uninspectedAddresses = (machine: Machine) =>
    (machine.addresses ?? []).map(({ address }) => address).filter((address) => !inspected.has(address));

  const addressesToPoll = () => {
    const now = moment();
    const seen = [...rack.machines.values()]
      .filter((one) => isRelevant(one) && mayJoin(one))
      .flatMap((one) => [...addressesOf(one, now), ...uninspectedAddresses(one)]);
    return new Set([...seen, ...addresses, ...spec.machines.map((entry) => entry.address)]);
  };

  const mayMissMachine = () =>
    spec.machines.length === 0 ||
    selectorClasses(spec).some(({ open }) => open > 0) ||
    spec.machines.some((entry) => {
      const resolution = resolveMachine(entry, spec, rack);
      return resolution.kind === 'absent' || (resolution.kind === 'found' && resolution.machine.talos === undefined);
    });
  /** Delays the scan until known addresses have been polled, so that a complete rack is never scanned. */
  const sweepNearby = async (after: Millis, signal: AbortSignal) => {
    await clock.sleep(after, signal);
    await sweep(nearby, mayMissMachine, signal);
  };

  return {
    rack: () => rack,
    observe: learn,
    lastFailure: (address) => failures.get(address),
    wasInspected: (address) => inspected.has(address),
    leaveToSteps(reserved) {
      for (const address of reserved) leftToStepsUntil.set(address, clock.monotonic() + memberPollInterval(spec));
    },
    inspect(address, signal) {
      leftToStepsUntil.set(address, clock.monotonic() + stepPollGrace);
      return inspect(address, signal);
    },
    async scout(every, signal) {
      const inFlight = new Map<string, Promise<unknown>>();
      /** Least recently polled first. */
      const queue = new Set<string>();
      const sweeping = Promise.all([sweep(scan, () => true, signal), sweepNearby(every, signal)]);
      let worth = new Set<string>();
      for (let batch = 0; !signal.aborted; batch += 1) {
        // Listing the addresses of a large rack costs as much as a read, and a round takes many batches anyway.
        if (worth.size < largeRack || batch % 10 === 0) worth = addressesToPoll();
        const next = [...worth.difference(queue), ...queue.intersection(worth)].filter(
          (one) =>
            !inFlight.has(one) &&
            Math.max(skipUntil.get(one) ?? 0, leftToStepsUntil.get(one) ?? 0) <= clock.monotonic(),
        );
        const share = millis(every / Math.max(1, Math.ceil(worth.size / pollBatchSize)));
        for (const address of next.slice(0, pollBatchSize)) {
          queue.delete(address);
          queue.add(address);
          const search = inspect(address, signal).catch(() => undefined);
          inFlight.set(
            address,
            search.finally(() => inFlight.delete(address)),
          );
        }
        await clock.sleep(share > minPollInterval ? share : minPollInterval, signal);
      }
      await Promise.all([sweeping, ...inFlight.values()]);
      read.close?.();
    },
  };
}
