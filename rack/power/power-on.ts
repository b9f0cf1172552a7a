import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import type { MachinePower } from '../../pxe/index.ts';

/** Time for the power supply to discharge, so that the board starts cold. */
const minOffTime: Millis = seconds(10);
/** How long to wait after an accepted power-on before repeating it. */
const retryAfter: Millis = seconds(60);

export interface PowerOnOptions {
  readonly entry: Pick<MachineSpec, 'name' | 'failureDomain'>;
  readonly power: MachinePower;
  readonly after: readonly string[];
  readonly clock: Pick<Clock, 'monotonic'>;
  /** The machine was just powered off and must stay off briefly. */
  readonly waitsBeforePowerOn?: boolean;
  /** Boot from the network once. `emit` receives a warning if the BMC refuses that. */
  readonly fromNetwork?: { readonly emit: Emit } | undefined;
}

/**
 * A step that powers a machine on. Machines on the same PDU start one at a time, to limit inrush current. With
 * Wake-on-LAN the step only sends the packet, as there is no confirmation.
 */
export function powerOnStep({ entry, power, after, clock, waitsBeforePowerOn, fromNetwork }: PowerOnOptions): Step {
  const { name, failureDomain } = entry;
  let offSince: Millis | undefined;
  let requestedAt: Millis | undefined;
  const how = fromNetwork ? ` and boot it from the network` : '';
  return {
    id: `switch-on/${name}`,
    title: power.isWakeOnly ? `Send a Wake-on-LAN packet to ${name}` : `Power on ${name} via ${power.by}${how}`,
    machine: name,
    after,
    timeout: minutes(10),
    turn: { of: `switch-on/${failureDomain?.pdu ?? ''}`, limit: 1 },
    async check(_past, signal) {
      if (power.isWakeOnly) return requestedAt === undefined ? todo('power state is unknown') : done;
      const state = await power.status(signal);
      if (state === 'on') return done;
      const now = clock.monotonic();
      offSince ??= now;
      if (waitsBeforePowerOn && now - offSince < minOffTime) return blocked(`staying off for ${minOffTime / 1000}s`);
      if (state === 'changing' || (requestedAt !== undefined && now - requestedAt < retryAfter))
        return blocked('is powering on');
      return todo('is off');
    },
    async apply(_found, signal) {
      // If the override fails, the machine's boot order applies, which usually means the network when the disk is
      // empty.
      if (fromNetwork && !power.isWakeOnly)
        await power.bootFromNetworkOnce(signal).catch((thrown: unknown) => {
          const fault = faultFrom(thrown);
          if (fault.kind === 'bug') throw fault;
          const reason = `${name} boots by its own boot order, which may start an old system: ${fault.message}`;
          fromNetwork.emit({ type: 'plan.doubted', reason });
        });
      await power.on(signal);
      requestedAt = clock.monotonic();
    },
  };
}
