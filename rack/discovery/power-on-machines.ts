import { faultFrom } from '../../core/fault.ts';
import type { Plan, Step } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import { asMediaMachine, attachMediaStep } from '../power/media-steps.ts';
import { powerOnStep } from '../power/power-on.ts';
import type { OpenRack } from '../run/open-rack.ts';
import { outcomeOf, type RunOutcome } from '../run/run-outcome.ts';
import { viewPlan } from '../run/view-plan.ts';

/**
 * Powers on machines that are off, need installing and have power control, and boots Talos on them. This writes nothing, so
 * the plan is shown without a prompt. Returns the outcome if the run ends here, as a dry run does: it powers nothing
 * on, so there is nothing to inspect.
 */
export async function powerOnMachines(
  open: OpenRack,
  concerns: (machine: string) => boolean,
): Promise<RunOutcome | undefined> {
  const { options, watch } = open;
  const { spec } = options.rackFile;
  const inspected = spec.machines.filter(({ name }) => concerns(name)).map(async (entry) => stepFor(open, entry));
  const plan: Plan = (await Promise.all(inspected)).flat();
  if (plan.length === 0) return undefined;
  const machines = spec.machines.filter(({ name }) => plan.some(({ machine }) => machine === name));
  const seen = { spec: { ...spec, machines }, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() };
  options.emit({ type: 'plan.proposed', plan: await viewPlan(seen, plan) });
  if (!options.readOnly) return outcomeOf(await open.execute(plan));
  const next = `rackwright power on ${machines.map(({ name }) => name).join(' ')} ${options.rackFile.file}`;
  return { kind: 'shown', steps: plan.length, next };
}

/** Skips machines that are installed or were removed while unreachable, since they may be off on purpose. */
async function stepFor(open: OpenRack, entry: MachineSpec): Promise<readonly Step[]> {
  const { memory, watch, options, ports } = open;
  const seen = resolveMachine(entry, options.rackFile.spec, watch.rack());
  const macs = seen.kind === 'found' ? seen.machine.macs : [];
  const isReachable = seen.kind === 'found' && seen.machine.talos !== undefined;
  const known = [...macs, ...(entry.mac === undefined ? [] : [entry.mac])];
  // Without a known MAC address, match by name.
  const isRemoved =
    known.length > 0
      ? memory.findRemoved(known) !== undefined
      : memory.removedMachines().some(({ name }) => name === entry.name);
  if (isRemoved || memory.installOf(entry.name).wasStarted) return [];
  const power = await open.power(entry);
  const warn = (reason: string) => options.emit({ type: 'plan.doubted', reason });
  if (power === undefined) {
    if (!isReachable && usesVirtualMedia(options.rackFile.spec, entry))
      warn(`${entry.name} cannot boot from virtual media without the login of its BMC: run rackwright power login`);
    return [];
  }
  // Attach before it boots: Talos prints its certificate fingerprint on the console only once.
  open.consoles.follow(entry, power);
  if (isReachable) return [];
  const withMedia = asMediaMachine(open, entry, power);
  if (withMedia !== undefined) {
    // The attach step retries, and reports, a BMC that does not respond.
    if ((await power.status(options.pause).catch(() => undefined)) === 'on')
      warn(
        `${entry.name} is already on and is not restarted. If it is not booting Talos, interrupt and run rackwright power cycle ${entry.name}`,
      );
    const attach = attachMediaStep(open, withMedia, []);
    return [attach, powerOnStep({ entry, power, after: [attach.id], clock: ports.clock })];
  }
  const state = power.isWakeOnly
    ? 'off'
    : await power.status(options.pause).catch((thrown: unknown) => {
        // Not fatal: the operator can press the power button.
        warn(`${entry.name} must be powered on manually: ${faultFrom(thrown).message}`);
        return undefined;
      });
  return state === 'off'
    ? [powerOnStep({ entry, power, after: [], clock: ports.clock, fromNetwork: { emit: options.emit } })]
    : [];
}
