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
  emptyRack,
  type Fact,
  forgetMachines,
  latestOf,
  machinesAround,
  machinesJoined,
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
import { choosingClasses } from '../../file/classes/choosing-classes.ts';
import { mayBeChosen } from '../../file/classes/class-of-machine.ts';
import type { Look } from '../choosing/find-machine.ts';
import { namedMachines } from '../choosing/named-machines.ts';
import { entriesOf, reasonToHold, resolveMachine } from '../choosing/resolve-machines.ts';
import { UnnamedMachines } from '../choosing/unnamed-machines.ts';
import { describeConflict } from '../describe-conflict.ts';
import { describeHardware } from '../describe-hardware.ts';
import { addressesOf } from './addresses-of.ts';
import type { ReadTalos } from './read-talos.ts';
import type { SubnetScan } from './scan-subnets.ts';

/** Why the Talos API at an address could not be read. */
export type ReadFailure = Pick<Fault, 'code' | 'message'>;

/** The rack as it is known now, and the two ways in which it becomes known: facts that come by, and going to look. */
export interface RackWatch {
  rack(): Rack;
  observe(fact: Fact): void;
  /** Why the last look at an address saw nothing, in words; `undefined` when it saw something, or nobody looked. */
  lastFailure(address: string): ReadFailure | undefined;
  /** Whether anybody has looked at an address, whatever came of it. */
  hasLooked(address: string): boolean;
  /** Reads one address now; what it says becomes a fact, and so does its silence. */
  readonly look: Look;
  /** Looks at every address worth looking at, again and again, until the signal aborts. */
  scout(every: Millis, signal: AbortSignal): Promise<void>;
}

export interface RackWatchOptions {
  readonly spec: RackSpec;
  readonly clock: Clock;
  readonly emit: Emit;
  readonly read: ((address: string, signal: AbortSignal) => Promise<TalosObservation>) &
    Partial<Pick<ReadTalos, 'close'>>;
  /** More addresses at which machines may answer, named by the operator. */
  readonly addresses?: readonly string[];
  /** Ranges to look through for machines that nobody has heard of. */
  readonly scan?: SubnetScan;
  /** The rack's own subnet, looked through for as long as a machine may be missing. */
  readonly nearby?: SubnetScan;
  /** Machines that nobody named are to be found, too. */
  readonly isOpenToAll?: boolean;
  /** Told each machine that concerns us, whenever something of it was seen. */
  readonly remember: (machine: Machine) => void;
  /** Told of who takes up too much room. */
  readonly forget?: (machine: Machine) => void;
}

/** What firmware asked for in an earlier run says nothing of this one. */
function withoutBoot(fact: Fact & { readonly kind: 'known' }): Fact {
  const { boot: _, ...machine } = fact.machine;
  return { ...fact, machine };
}

const betweenSweeps: Millis = seconds(30);

/** Machines that tell the UUID of one entry under MAC addresses that the rack file does not name: two hold each other already. */
const mostAlike = 8;

/** Whom the rack file does not mean is asked again who it is, but not all the time. */
const betweenLooksAtStranger: Millis = minutes(5);

/**
 * Scouting goes at this pace at most: all of a rack at once, but a hall of a thousand machines in turns of 20 s, so that those
 * that boot are answered meanwhile. Who waits for one machine looks at it more often.
 */
const looksAtOnce = 20;
const leastBetweenLooks: Millis = millis(200);

/** A member of the cluster that runs has no news for a scout: whoever changes it looks at it himself. */
const betweenLooksAtMember = ({ machines }: RackSpec): Millis => seconds(Math.max(20, machines.length / 5));

export function watchRack(options: RackWatchOptions): RackWatch {
  const { spec, clock, emit, read, remember, addresses = [], scan, nearby } = options;
  let rack = emptyRack;
  const said = new Map<MachineId, string>();
  const failures = new Map<string, ReadFailure>();
  const looked = new Set<string>();
  const claimed = new Set<string>();
  /** When a machine was read at an address that nobody wants. */
  const strangers = new Map<string, number>();
  /** Until when the scout leaves an address alone, by the steady clock. */
  const resting = new Map<string, number>();
  const unnamed = new UnnamedMachines();
  const isNamed = namedMachines(spec);

  /** Other hosts ask DHCP for an address too; they are none of our business. */
  const concernsUs = (machine: Machine) =>
    machine.boot !== undefined || machine.talos !== undefined || entriesOf(machine, spec).length > 0;

  const hasNoNames = spec.machines.length === 0 && choosingClasses(spec).length === 0;

  /** Whether it may come to be one of ours. Whoever may not is held, and there is nothing to read. */
  const isWelcome = (machine: Machine) =>
    hasNoNames ||
    options.isOpenToAll === true ||
    [machine.uuid, ...(machine.claimed ?? [])].some((uuid) => isNamed({ macs: machine.macs, uuid })) ||
    mayBeChosen(machine, spec);

  const alikeTo = ({ uuid }: Machine) =>
    uuid === undefined ? [] : machinesWithUuid(rack, uuid).filter(({ macs }) => !isNamed({ macs }));

  /** Firmware tells everybody its UUID, and anybody can repeat it. Who was read is kept before those who only asked. */
  const forgetAlike = (machine: Machine) => {
    const alike = alikeTo(machine);
    if (alike.length <= mostAlike) return;
    const rank = ({ lastReading, lastSeen = 0 }: Machine) => (lastReading === undefined ? 0 : 2 ** 50) + lastSeen;
    const least = alike.reduce((one, other) => (rank(other) < rank(one) ? other : one));
    said.delete(least.id);
    rack = forgetMachines(rack, least.macs);
  };

  const forgetOldest = (macs: readonly MacAddress[]) => {
    for (const mac of macs) {
      const machine = machineWithMac(rack, mac);
      if (machine === undefined || isNamed(machine)) unnamed.leave(mac);
      if (machine === undefined) continue;
      if (isNamed(machine)) forgetAlike(machine);
      else for (const oldest of unnamed.meet(mac, machine.lastReading?.observation)) forgetStranger(oldest);
    }
  };

  const forgetStranger = (mac: MacAddress) => {
    const machine = machineWithMac(rack, mac);
    if (machine?.lastReading !== undefined) options.forget?.(machine);
    said.delete(machineIdOf(mac));
    rack = forgetMachines(rack, [mac]);
  };

  /** Where there is no rack file yet, a machine that nobody names is no stranger but what is looked for. */
  const tellFound = (machine: Machine & { readonly talos: TalosObservation }) => {
    const { talos, id, macs } = machine;
    const disks = talos.disks.filter(({ transport = '' }) => transport !== '').length;
    const count = `${disks} ${disks === 1 ? 'disk' : 'disks'}`;
    const about = [talos.stage, count, describeHardware(talos) || 'says nothing of itself'].join(', ');
    const [mac] = macs;
    if (mac === undefined || said.get(id) === about) return;
    said.set(id, about);
    emit({ type: 'machine.found', mac, address: talos.address, about });
  };

  /** Once for each machine: whoever asks in its name may do so a thousand times. */
  const tellClaim = ({ macs, uuid, claimed: [other] = [] }: Machine, name: string) => {
    if (other === undefined || claimed.has(name)) return;
    claimed.add(name);
    const reason =
      `somebody asked to boot with a MAC address of ${name} (${macs.join(' ')}) and the UUID ${other}, and it has told ${String(uuid)}: ` +
      'its firmware says another one than Talos, or somebody else asks in its name. It is known by what it answers, so this holds nobody.';
    emit({ type: 'machine.claimed', machine: name, reason });
  };

  const tell = (machine: Machine) => {
    if (!concernsUs(machine)) return;
    const isWorthIt = machine.boot !== undefined && isWelcome(machine) && alikeTo(machine).length < 2;
    if (machine.talos !== undefined || isWorthIt) remember(machine);
    if (hasNoNames && describeConflict(machine) === undefined) {
      if (machine.talos !== undefined) tellFound({ ...machine, talos: machine.talos });
      return;
    }
    const held = reasonToHold(machine, spec, rack);
    const [entry] = entriesOf(machine, spec);
    if (entry !== undefined) tellClaim(machine, entry.name);
    const { talos, address } = machine;
    const news = held ?? (talos === undefined ? undefined : `${talos.address} ${talos.mode} ${talos.stage}`);
    if (news === undefined || said.get(machine.id) === news) return;
    said.set(machine.id, news);
    const [mac] = machine.macs;
    if (held !== undefined && mac !== undefined) {
      emit({ type: 'machine.held', mac, ...(address === undefined ? {} : { address }), reason: held });
    } else if (entry !== undefined && talos !== undefined) {
      emit({ type: 'machine.observed', machine: entry.name, address: talos.address, stage: talos.stage });
    }
  };

  /** The clock of this computer may be set back while we run; what comes later is later all the same. */
  const moment = () => Math.max(clock.now().getTime(), latestOf(rack) + 1);

  const learn = (fact: Fact) => {
    const macs = macsOfFact(fact, rack);
    const at = fact.at ?? moment();
    rack = observe(rack, { ...(fact.kind === 'known' ? withoutBoot(fact) : fact), at });
    forgetOldest(macs);
    const isAbout = (machine: Machine) => machine.macs.some((mac) => macs.includes(mac)) || isNamed(machine);
    const joined = machinesJoined(rack, macs);
    // All strangers may tell one UUID: where the rack file does not name it, one of them says nothing of the others.
    const isNamedUuid = joined.some(({ uuid }) => isNamed({ macs: [], uuid }));
    for (const machine of (isNamedUuid ? machinesAround(rack, macs) : joined).filter(isAbout)) tell(machine);
  };

  const look: Look = async (address, signal) => {
    const since = moment();
    try {
      const observation = await read(address, signal);
      const isMember = observation.mode === 'configured' && observation.stage === 'running';
      if (isMember) resting.set(address, clock.monotonic() + betweenLooksAtMember(spec));
      else resting.delete(address);
      failures.delete(address);
      looked.add(address);
      learn({ kind: 'talos', observation, since });
      const [mac] = identityMacs(observation);
      const machine = mac === undefined ? undefined : machineWithMac(rack, mac);
      if (machine !== undefined && isWelcome(machine)) strangers.delete(address);
      else strangers.set(address, moment());
      return observation;
    } catch (thrown) {
      if (!signal.aborted) {
        resting.delete(address);
        // Who was silent before is still: only what answered since can fall silent.
        const isNews = !failures.has(address);
        const { code, message } = faultFrom(thrown);
        failures.set(address, { code, message });
        looked.add(address);
        if (isNews) {
          for (const machine of rack.machines.values())
            if (machine.talos !== undefined && addressesOf(machine, moment()).includes(address))
              learn({ kind: 'silent', id: machine.id, address });
        }
      }
      throw thrown;
    }
  };

  /** Machines that come up later are found by the next round. */
  const sweep = async (through: SubnetScan | undefined, isWorthIt: () => boolean, signal: AbortSignal) => {
    while (through !== undefined && !signal.aborted) {
      const isDue = (address: string) => moment() - (strangers.get(address) ?? -Infinity) >= betweenLooksAtStranger;
      const lookIfDue = async (address: string) => (isDue(address) ? look(address, signal) : undefined);
      if (isWorthIt()) await through(lookIfDue, signal);
      await clock.sleep(betweenSweeps, signal);
    }
  };

  /** However long ago it was given them: no install is planned before each was looked at. */
  const notLookedAt = (machine: Machine) =>
    (machine.addresses ?? []).map(({ address }) => address).filter((address) => !looked.has(address));

  const mayMissSomebody = () =>
    spec.machines.length === 0 ||
    choosingClasses(spec).some(({ open }) => open > 0) ||
    spec.machines.some((entry) => {
      const resolution = resolveMachine(entry, spec, rack);
      return resolution.kind === 'absent' || (resolution.kind === 'found' && resolution.machine.talos === undefined);
    });
  /** Those whose place is known are asked there first: a rack that is whole is never looked through. */
  const sweepNearby = async (after: Millis, signal: AbortSignal) => {
    await clock.sleep(after, signal);
    await sweep(nearby, mayMissSomebody, signal);
  };

  return {
    rack: () => rack,
    observe: learn,
    lastFailure: (address) => failures.get(address),
    hasLooked: (address) => looked.has(address),
    look,
    async scout(every, signal) {
      const underWay = new Map<string, Promise<unknown>>();
      /** The one that was looked at longest ago first. */
      const queue = new Set<string>();
      const sweeping = Promise.all([sweep(scan, () => true, signal), sweepNearby(every, signal)]);
      while (!signal.aborted) {
        const seen = [...rack.machines.values()]
          .filter((one) => concernsUs(one) && isWelcome(one))
          .flatMap((one) => [...addressesOf(one, moment()), ...notLookedAt(one)]);
        const worth = new Set([...seen, ...addresses, ...spec.machines.map((entry) => entry.address)]);
        const next = [...worth.difference(queue), ...queue.intersection(worth)].filter(
          (one) => !underWay.has(one) && (resting.get(one) ?? 0) <= clock.monotonic(),
        );
        for (const address of next.slice(0, looksAtOnce)) {
          queue.delete(address);
          queue.add(address);
          const looking = look(address, signal).catch(() => undefined);
          underWay.set(
            address,
            looking.finally(() => underWay.delete(address)),
          );
        }
        const share = millis(every / Math.max(1, Math.ceil(worth.size / looksAtOnce)));
        await clock.sleep(share > leastBetweenLooks ? share : leastBetweenLooks, signal);
      }
      await Promise.all([sweeping, ...underWay.values()]);
      read.close?.();
    },
  };
}
