import type { Emit, Event } from '../../core/event.ts';
import type { Journal } from '../../core/journal/journal.ts';
import { type Machine, machineIdOf } from '../../core/machines/machine.ts';
import { machineWithMac } from '../../core/machines/rack.ts';
import type { Clock } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MacAddress } from '../../core/values/mac-address.ts';
import type { Millis } from '../../core/values/millis.ts';
import { admitUnknownMachines, type BootIntent, NetbootOnce } from '../../pxe/index.ts';
import { withBootSettings } from '../file/boot-settings.ts';
import type { RackWatch } from '../machines/inventory/watch-rack.ts';
import { entriesOf } from '../machines/matching/resolve-machines.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { describeRemoval } from '../memory/removed-machines.ts';
import { bootIntent } from './boot-intent.ts';
import { guardBootLoop } from './boot-loop.ts';

export interface ChooseBootsOptions {
  readonly spec: RackSpec;
  readonly watch: Pick<RackWatch, 'rack'>;
  readonly journal: Journal;
  readonly clock: Clock;
  readonly emit: Emit;
  /** How long machines that are not in the rack file may also boot Talos. */
  readonly discoverFor: Millis | undefined;
}

export interface ChooseBoots {
  /** What a machine should boot now. */
  intent(mac: MacAddress, uuid: string | undefined): BootIntent;
  /** Call for each boot request. */
  seen(mac: MacAddress, uuid: string | undefined): void;
}

/**
 * Determines each machine's boot intent from the inventory, the journal (installed, one-time network boot, boot loop)
 * and whether discovery is open. Pass every event to `note`.
 */
export function chooseBoots(options: ChooseBootsOptions): { choose: ChooseBoots; note: (event: Event) => void } {
  const { spec, watch, journal, clock, emit, discoverFor } = options;
  const memory = rackMemory(journal);
  const guard = guardBootLoop({ memory, clock, emit });
  const once = new NetbootOnce(journal);
  const openUntil = discoverFor === undefined ? undefined : clock.monotonic() + discoverFor;

  const baseIntent = (mac: MacAddress, uuid: string | undefined): BootIntent => {
    const rack = watch.rack();
    const known: Machine = machineWithMac(rack, mac) ?? { id: machineIdOf(mac), macs: [mac] };
    // A machine that requests a boot is not running Talos, and its UUID is only a claim, like any made with its MAC
    // address.
    const { talos: _, ...withoutTalos } = known;
    const requester = { ...withoutTalos, claimed: [...(known.claimed ?? []), ...(uuid === undefined ? [] : [uuid])] };
    const machine = entriesOf(requester, spec).length > 0 ? requester : known;
    // A different machine under an old name is not installed. For a machine that was found installed, no MACs are
    // recorded.
    const isInstalled = (name: string) => {
      const { isConfirmed, macs } = memory.installOf(name);
      return isConfirmed && (macs.length === 0 || machine.macs.some((one) => macs.includes(one)));
    };
    const isOpen = openUntil !== undefined && clock.monotonic() < openUntil;
    const intent = once.intent(admitUnknownMachines(bootIntent(machine, { spec, rack, isInstalled }), isOpen));
    return withBootSettings(intent, spec);
  };
  const machineAt = (address: string) => {
    const machine = [...watch.rack().machines.values()].find((one) => one.address === address);
    return machine && entriesOf(machine, spec)[0]?.name;
  };
  return {
    choose: {
      intent(mac, uuid) {
        const intent = baseIntent(mac, uuid);
        const removed = memory.findRemoved(machineWithMac(watch.rack(), mac)?.macs ?? [mac]);
        if (removed !== undefined) return { kind: 'hold', machine: removed.name, reason: describeRemoval(removed) };
        if (intent.kind !== 'local-disk') return intent;
        const reason = guard.reasonFrozen(intent.machine);
        return reason === undefined ? intent : { kind: 'hold', machine: intent.machine, reason };
      },
      seen(mac, uuid) {
        // A reachable machine has booted from disk, so this request is spoofed.
        if (machineWithMac(watch.rack(), mac)?.talos !== undefined) return;
        const intent = baseIntent(mac, uuid);
        if (intent.kind === 'local-disk') guard.recordBootRequest(intent.machine, mac);
      },
    },
    // If the write fails, the machine's next boot repeats the request, and the journal reports the failure itself.
    note: (event) => void once.note(event, machineAt).catch(() => undefined),
  };
}
