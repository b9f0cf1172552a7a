import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Gate } from '../../core/plan/gate.ts';
import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { MachinePower } from '../../pxe/index.ts';

/** Delay between the two confirming reads. A BMC may report the requested state before it is reached. */
const confirmDelay: Millis = seconds(5);
/** How long to wait after an accepted power-off before repeating it. */
const forceOffTimeout: Millis = seconds(30);
/** A graceful shutdown has to stop the pods first. */
const shutdownTimeout: Millis = minutes(5);

export interface GracefulShutdown {
  /** Requests the shutdown from the operating system. If that fails, the BMC is asked for an ACPI shutdown. */
  readonly shutDown: (signal: AbortSignal) => Promise<void>;
  /** Receives a warning when the power has to be cut after all. */
  readonly emit: Emit;
}

export interface PowerOffOptions<Found = unknown> {
  readonly name: string;
  readonly power: MachinePower;
  /** Shuts the machine down gracefully first. Without it the power is cut at once. */
  readonly graceful?: GracefulShutdown;
  readonly after: readonly string[];
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly gates?: readonly Gate<Found>[];
  /** Reads the input for the gates while the machine is on. */
  readonly inspect?: (signal: AbortSignal) => Promise<Found>;
}

/** A step that powers a machine off, confirmed by two reads. A graceful shutdown is forced after five minutes. */
export function powerOffStep<Found>({
  name,
  power,
  graceful,
  after,
  clock,
  gates = [],
  inspect,
}: PowerOffOptions<Found>): Step {
  let offSince: Millis | undefined;
  /** The last state read before the power-off request; a machine that is shutting down no longer responds. */
  let seen: Found | undefined;
  let requested: { readonly at: Millis; readonly how: 'gently' | 'hard' } | undefined;
  return defineStep<Found | undefined>({
    id: `switch-off/${name}`,
    title: `Power off ${name} via ${power.by}`,
    machine: name,
    after,
    timeout: minutes(15),
    gates: gates as readonly Gate<Found | undefined>[],
    async check(_past, signal) {
      const state = await power.status(signal);
      const now = clock.monotonic();
      if (state === 'off') {
        offSince ??= now;
        return now - offSince >= confirmDelay ? done : blocked('is off; waiting to confirm the power state');
      }
      offSince = undefined;
      const retryAfter = requested?.how === 'gently' ? scaleTimeout(shutdownTimeout) : forceOffTimeout;
      if (requested !== undefined && now - requested.at < retryAfter)
        return blocked(requested.how === 'gently' ? 'is shutting down' : 'is powering off');
      if (requested === undefined) seen = await inspect?.(signal);
      return todo(state === 'on' ? 'is on' : 'is changing its power state', { found: seen });
    },
    async apply(_found, signal) {
      const how = graceful !== undefined && requested === undefined ? 'gently' : 'hard';
      if (graceful !== undefined && how === 'gently') await requestShutdown(name, power, graceful, signal);
      else {
        const reason = `${name} is still on ${shutdownTimeout / 60_000} minutes after the shutdown request: cutting its power`;
        if (requested?.how === 'gently') graceful?.emit({ type: 'plan.doubted', reason });
        await power.off('hard', signal);
      }
      requested = { at: clock.monotonic(), how };
    },
  });
}

async function requestShutdown(
  name: string,
  power: MachinePower,
  { shutDown, emit }: GracefulShutdown,
  signal: AbortSignal,
): Promise<void> {
  try {
    await shutDown(signal);
  } catch (thrown) {
    const fault = faultFrom(thrown);
    if (fault.kind === 'bug' || signal.aborted) throw thrown;
    if (!power.isHardOffOnly) return power.off('gently', signal);
    emit({ type: 'plan.doubted', reason: `${name} cannot be shut down gracefully: ${fault.message}` });
  }
}
