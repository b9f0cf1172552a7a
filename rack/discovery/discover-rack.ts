import type { Rack } from '../../core/machines/rack.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import type { Millis } from '../../core/values/millis.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import { asMediaMachine, ejectMediaStep } from '../power/media-steps.ts';
import type { OpenRack } from '../run/open-rack.ts';
import { outcomeOf, type RunOutcome } from '../run/run-outcome.ts';
import { serveNetworkBoot } from '../run/serve-network-boot.ts';
import { discoveryPlan } from './discovery-plan.ts';
import { powerOnMachines } from './power-on-machines.ts';

/**
 * Powers on machines that are off and waits until every machine in the rack file has been inspected. Returns a snapshot
 * in which all were reachable, or the outcome if the run ended early. Machines for which `concerns` is false are not
 * waited for.
 */
export async function discoverRack(
  open: OpenRack,
  timeout: Millis,
  concerns: (machine: string) => boolean = () => true,
): Promise<{ readonly rack: Rack } | { readonly early: RunOutcome }> {
  const { options, memory, watch } = open;
  const isToInstall = (name: string) => concerns(name) && !memory.installOf(name).isConfirmed;
  const toInstall = options.rackFile.spec.machines.filter(({ name }) => isToInstall(name));
  const serveIfMissing = async () => {
    if (!areAllReachable(options.rackFile.spec, watch.rack(), isToInstall)) await serveNetworkBoot(open);
  };
  await serveIfMissing();
  // A machine in maintenance mode needs a network boot again if it is power-cycled before its install.
  if (!options.readOnly && toInstall.length > 0) await open.bootServer.tryStart();
  const asleep = await powerOnMachines(open, concerns);
  if (asleep !== undefined) return { early: asleep };
  const isInProgress = (name: string) => memory.installOf(name).isUncertain;
  const discovery = discoveryPlan({
    ...options.rackFile,
    ...watch,
    isInProgress,
    findRemoved: memory.findRemoved,
    timeout,
  }).filter(({ machine }) => machine === undefined || concerns(machine));
  const ejections = options.readOnly ? [] : await ejectionsOf(open, timeout, concerns);
  for (;;) {
    const early = outcomeOf(await open.execute([...discovery, ...ejections]));
    if (early !== undefined) return { early };
    // One machine may become unreachable while others are being discovered.
    const rack = watch.rack();
    if (areAllReachable(options.rackFile.spec, rack, concerns)) return { rack };
    await serveIfMissing();
  }
}

/** No install starts while the ISO is attached, so machines whose install has started are skipped. */
async function ejectionsOf(open: OpenRack, timeout: Millis, concerns: (machine: string) => boolean): Promise<Plan> {
  const { spec } = open.options.rackFile;
  const steps = spec.machines
    .filter(
      (entry) => concerns(entry.name) && usesVirtualMedia(spec, entry) && !open.memory.installOf(entry.name).wasStarted,
    )
    .map(async (entry) => {
      const machine = asMediaMachine(open, entry, await open.power(entry));
      return machine === undefined ? [] : [ejectMediaStep(open, machine, { after: [], timeout })];
    });
  return (await Promise.all(steps)).flat();
}

function areAllReachable(spec: RackSpec, rack: Rack, concerns: (machine: string) => boolean): boolean {
  return spec.machines.every((entry) => {
    if (!concerns(entry.name)) return true;
    const resolution = resolveMachine(entry, spec, rack);
    return resolution.kind === 'found' && resolution.machine.talos !== undefined;
  });
}
