import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import type { PowerState } from '../../../pxe/index.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { identifiesInstalledMachine } from '../../node/remove-dead/fence.ts';
import { isRemoved } from '../../node/replace/slot-of.ts';
import { type MachineFacts, responseOf } from '../../status/cluster-facts.ts';

/** `starting`: `recover` powered the machine on recently. `unknown`: its power control did not respond. */
export type RecoveryPowerState = PowerState | 'starting' | 'unknown';

/** Large servers take ten minutes to boot. */
export const bootTimeout: Millis = minutes(20);

export const bringBackStepId = (name: string) => `bring-back/${name}`;

/**
 * Reads the power state of control planes that do not vote. Skips removed machines and entries that already describe a
 * replacement.
 */
export async function inspectPowerStates(
  rack: OpenRack,
  machines: readonly MachineFacts[],
): Promise<ReadonlyMap<string, RecoveryPowerState>> {
  const away = machines
    .filter(({ role, etcd }) => role === 'controlplane' && responseOf(etcd)?.hasLeader !== true)
    .map(({ name }) => ensureMachine(rack.options.rackFile.spec, name))
    .filter((entry) => !isRemoved(rack, entry.name) && identifiesInstalledMachine(rack, entry));
  const states = new Map<string, RecoveryPowerState>();
  const reportedStates = await Promise.all(away.map((entry) => stateOf(rack, entry).catch(stateAfterFailure)));
  for (const [at, { name }] of away.entries())
    if (reportedStates[at] !== undefined) states.set(name, reportedStates[at]);
  return states;
}

/** A power control that cannot report a state, or rejects the login, counts as absent. Fencing reports that. */
const stateAfterFailure = (thrown: unknown): 'unknown' | undefined =>
  faultFrom(thrown).kind === 'environment' ? 'unknown' : undefined;

async function stateOf(rack: OpenRack, entry: MachineSpec): Promise<RecoveryPowerState | undefined> {
  const state = await (await rack.power(entry))?.status(rack.options.stop);
  const last = rack.journal.entries.findLast(
    ({ record }) => record.type === 'step.started' && record.step === bringBackStepId(entry.name),
  );
  const isRecent = rack.ports.clock.now().getTime() - (parseTimestamp(last?.at ?? '') ?? 0) < scaleTimeout(bootTimeout);
  return state !== undefined && state !== 'off' && isRecent ? 'starting' : state;
}
