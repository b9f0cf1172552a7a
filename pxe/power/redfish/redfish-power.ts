import type { FetchPinned } from '../../../core/ports.ts';
import type { MachinePower, PowerState } from '../machine-power.ts';
import { powerUnsupported } from '../power-faults.ts';
import { overrideBoot } from './boot-override.ts';
import { describeSystem } from './describe-system.ts';
import { findSystem, type RedfishSystem } from './find-system.ts';
import { type RedfishCalls, redfishCalls } from './redfish-calls.ts';
import { connectRedfish, type RedfishTarget } from './redfish-session.ts';
import { type OnSystem, redfishMedia } from './virtual-media.ts';

export interface RedfishOptions extends RedfishTarget {
  /** The machine's UUID, if known. */
  readonly uuid: string | undefined;
}

/**
 * Controls a machine's power over Redfish (DMTF DSP0266, ComputerSystem). The system is looked up for each call,
 * because boards get replaced.
 */
export function redfishPower(options: RedfishOptions, fetchPinned: FetchPinned): MachinePower {
  const { by } = options;
  const connected = connectRedfish(options, fetchPinned);
  const onSystem: OnSystem = (signal, use) =>
    connected(async (send) => {
      const calls = redfishCalls(send, by);
      return use(await findSystem(calls, options, signal), calls);
    });
  /** `choose` picks the reset type, given a test for the types that the BMC lists as allowed. */
  const reset = (
    choose: (isListed: (type: string) => boolean) => string | undefined,
    what: string,
    signal: AbortSignal,
  ) =>
    onSystem(signal, async ({ content }, calls) => {
      const action = actionOf(content);
      const allowed = await allowedResets(action, calls, signal);
      const type = choose((requested) => allowed?.includes(requested) ?? true);
      if (action.target === undefined || type === undefined) throw powerUnsupported({ by, what });
      await calls.post(action.target, { ResetType: type }, what, signal);
    });
  return {
    by,
    status: (signal) =>
      onSystem(signal, async ({ content }) => {
        const state = states.get(String(content['PowerState']));
        if (state === undefined) throw powerUnsupported({ by, what: 'report the power state' });
        return state;
      }),
    on: (signal) => reset((isListed) => ['On', 'ForceOn'].find(isListed), 'power on the machine', signal),
    off: (how, signal) =>
      how === 'gently'
        ? // Sent even when it is not listed: some Supermicro firmware garbles the list, and ForceOff is no substitute.
          reset(() => 'GracefulShutdown', 'shut down the machine', signal)
        : reset((isListed) => ['ForceOff'].find(isListed), 'power off the machine', signal),
    identify: (isOn, signal) =>
      onSystem(signal, ({ path, content }, calls) => {
        const requested =
          'LocationIndicatorActive' in content
            ? { LocationIndicatorActive: isOn }
            : { IndicatorLED: isOn ? 'Blinking' : 'Off' };
        return calls.patch(path, requested, 'set the identify LED', signal);
      }),
    bootFromNetworkOnce: (signal) =>
      onSystem(signal, (system, calls) => overrideBoot(calls, system, { by, device: 'network' }, signal)),
    media: redfishMedia(onSystem, by),
    describe: (signal) => onSystem(signal, (system, calls) => describeSystem(system, calls, signal)),
  };
}

const states: ReadonlyMap<string, PowerState> = new Map([
  ['On', 'on'],
  ['Off', 'off'],
  ['PoweringOn', 'changing'],
  ['PoweringOff', 'changing'],
  ['Paused', 'on'],
]);

interface ResetAction {
  readonly target?: string;
  readonly 'ResetType@Redfish.AllowableValues'?: readonly string[];
  readonly '@Redfish.ActionInfo'?: string;
}

const actionOf = ({ Actions: actions }: RedfishSystem['content']): ResetAction =>
  (actions as Readonly<Record<string, ResetAction>> | undefined)?.['#ComputerSystem.Reset'] ?? {};

/** Reads the allowed reset types from the action or its ActionInfo. `undefined` if the BMC does not list them. */
async function allowedResets(
  action: ResetAction,
  calls: Pick<RedfishCalls, 'get'>,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  const info = action['@Redfish.ActionInfo'];
  const here = action['ResetType@Redfish.AllowableValues'];
  if (here !== undefined || info === undefined) return here;
  const { Parameters: parameters } = await calls.get(info, signal);
  const declared = parameters as readonly { readonly Name?: string; readonly AllowableValues?: readonly string[] }[];
  return declared.find(({ Name: name }) => name === 'ResetType')?.AllowableValues;
}
