import { defineFault, faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import { powerOffStep } from '../../../rack/power/power-off.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * Fencing: keeps a dead machine off through its power control, so that the operator does not have to vouch that it is
 * off.
 */
export interface Fence {
  readonly step: (after: readonly string[]) => Step;
  /** Evaluated before each action that is safe only while the machine is off. */
  readonly gate: Gate;
}

const poweredOnAgain = defineFault<{ name: string; by: string; state: string }>('agent/on-again', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, by, state }) => `${name} was powered off, but ${by} reports that it is ${state} again`,
  state: () => 'The operation stopped here: the machine may still write to volumes that other nodes would open.',
  remedy: ({ name }) => `Find out what powers ${name} on, then run the same command again.`,
});

/** Builds a fence from a power control that is known to be reachable. */
export const fenceBy = (name: string, power: MachinePower, clock: Pick<Clock, 'monotonic'>): Fence => ({
  step: (after) => powerOffStep({ name, power, after, clock }),
  gate: {
    id: 'fenced',
    title: 'The dead machine is still powered off',
    async check(_found, signal) {
      const state = await power.status(signal);
      return state === 'off' ? pass : stop(poweredOnAgain({ name, by: power.by, state }));
    },
  },
});

/**
 * Returns the fence for an unreachable machine, or `undefined` if the operator has to vouch that it is off. That is the
 * case when it has no power control, the power control is unreachable, or the rack file entry may already describe its
 * replacement, whose power state would be that of a different machine.
 */
export async function findFence(rack: OpenRack, entry: MachineSpec): Promise<Fence | undefined> {
  if (rack.memory.installOf(entry.name).isUnverified || !identifiesInstalledMachine(rack, entry)) return undefined;
  const power = await rack.power(entry);
  if (power === undefined || power.isWakeOnly) return undefined;
  return power.status(rack.options.stop).then(
    () => fenceBy(entry.name, power, rack.ports.clock),
    (thrown: unknown) => {
      const reason = `Cannot fence ${entry.name} through its power control: ${faultFrom(thrown).message}`;
      rack.options.emit({ type: 'plan.doubted', reason });
      return undefined;
    },
  );
}

/** Whether the entry still identifies the machine that was installed, or partly removed, under its name. */
export function identifiesInstalledMachine(
  { memory, watch }: Pick<OpenRack, 'memory' | 'watch'>,
  { name, mac, uuid, unread }: MachineSpec,
): boolean {
  if (unread) return true;
  const removed = memory.removedMachines().findLast((one) => one.name === name && !one.isReplaced);
  const macs = [...memory.installOf(name).macs, ...(removed?.macs ?? [])];
  if (mac !== undefined) return macs.includes(mac);
  const old = [...watch.rack().machines.values()].find((one) => one.macs.some((own) => macs.includes(own)));
  return uuid !== undefined && old?.uuid !== undefined && isSameUuid(uuid, old.uuid);
}
