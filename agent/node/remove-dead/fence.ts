import { defineFault, faultFrom } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import { switchOff } from '../../../rack/power/switch-off.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** A dead machine is kept off by its own switch, so that nobody has to give his word for it. */
export interface Fence {
  readonly step: (after: readonly string[]) => Step;
  /** Before each effect that is only right while it is off. */
  readonly gate: Gate;
}

const onAgain = defineFault<{ name: string; by: string; state: string }>('agent/on-again', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, by, state }) => `${name} was switched off, and is ${state} again, as ${by} says`,
  state: () => 'Nothing more was taken from it: it may still write what others would open.',
  remedy: ({ name }) => `Find out who switches ${name} on, then run the same command again.`,
});

/** `power` is known to answer. */
export const fenceBy = (name: string, power: MachinePower, clock: Pick<Clock, 'monotonic'>): Fence => ({
  step: (after) => switchOff({ name, power, how: 'hard', after, clock }),
  gate: {
    id: 'fenced',
    title: 'The dead machine is still off',
    async check(_found, signal) {
      const state = await power.status(signal);
      return state === 'off' ? pass : stop(onAgain({ name, by: power.by, state }));
    },
  },
});

/**
 * The fence of a machine that is silent; `undefined` when a person has to vouch for it: nobody switches it, its switch does not answer, or
 * nobody can say that the rack file still means this machine, and not its successor, whose switch would tell of another one.
 */
export async function findFence(rack: OpenRack, entry: MachineSpec): Promise<Fence | undefined> {
  if (!isStillMeant(rack, entry)) return undefined;
  const power = await rack.power(entry);
  if (power === undefined || power.isBlind) return undefined;
  return power.status(rack.options.stop).then(
    () => fenceBy(entry.name, power, rack.ports.clock),
    (thrown: unknown) => {
      const reason = `${entry.name} is not fenced by its switch: ${faultFrom(thrown).message}`;
      rack.options.emit({ type: 'plan.doubted', reason });
      return undefined;
    },
  );
}

/** The entry means the machine that was installed, or removed half-way, under its name. */
export function isStillMeant(
  { memory, watch }: Pick<OpenRack, 'memory' | 'watch'>,
  { name, mac, uuid }: MachineSpec,
): boolean {
  const removed = memory.removedMachines().findLast((one) => one.name === name && !one.isReplaced);
  const macs = [...memory.installOf(name).macs, ...(removed?.macs ?? [])];
  if (mac !== undefined) return macs.includes(mac);
  const old = [...watch.rack().machines.values()].find((one) => one.macs.some((own) => macs.includes(own)));
  return uuid !== undefined && old?.uuid !== undefined && isSameUuid(uuid, old.uuid);
}
