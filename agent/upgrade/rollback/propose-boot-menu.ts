import { faultFrom } from '../../../core/fault.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import { blocked, done, type Plan, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { bootFromMenu } from '../../../rack/power/boot-from-menu.ts';
import { powerOffStep } from '../../../rack/power/power-off.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { versionBeforeUpgrade } from '../talos/steps/upgrade-history.ts';
import { bootMenuUnavailable, unreachableGate } from './unreachable-gate.ts';

/**
 * Plans the recovery of a machine that did not return from its upgrade: power off, power on, and select the previous
 * version in the boot menu. Returns `undefined` if the machine is reachable. `gates` are additional gates for the
 * power-off. Fault `agent/no-boot-menu`.
 */
export async function proposeBootMenu(
  rack: OpenRack,
  entry: MachineSpec,
  { approval, gates }: { readonly approval: Approval; readonly gates: readonly Gate[] },
): Promise<Proposal<'flags' | 'prompt'> | undefined> {
  const { name } = entry;
  const { spec } = rack.options.rackFile;
  const { clock } = rack.ports;
  const find = machineFinder({ spec, ...rack.watch });
  const answers = (signal: AbortSignal) =>
    find(entry, signal).then(Boolean, (thrown: unknown) => (faultFrom(thrown).isTimeout ? undefined : false));
  if (await answers(rack.options.stop)) return undefined;
  const wanted = versionBeforeUpgrade(rack.journal, name);
  if (wanted === undefined)
    throw bootMenuUnavailable({ name, why: 'the local journal has no unfinished upgrade of this machine' });
  const power = await rack.power(entry);
  const { followConsole } = power ?? {};
  if (power === undefined || followConsole === undefined)
    throw bootMenuUnavailable({ name, why: 'the rack file names no BMC with a serial console for it' });
  const unreachable = unreachableGate(name, {
    kube: rack.cluster.kube,
    answers,
    mayKubernetesBeUp: () => isKubernetesReachable(rack),
  });
  const off = powerOffStep({ name, power, after: [], clock, gates: [...gates, unreachable] });
  const plan: Plan = [
    off,
    {
      id: `boot-menu/${name}`,
      title: `Power on ${name} and select Talos ${wanted.version} in the boot menu`,
      machine: name,
      after: [off.id],
      timeout: minutes(30),
      async check(_past, signal) {
        if (await answers(signal)) return done;
        return (await power.status(signal)) === 'off' ? todo('powered off') : blocked('booting');
      },
      apply: (_found, signal) => bootFromMenu({ name, power: { ...power, followConsole }, wanted, clock }, signal),
    },
  ];
  return proposeSteps(rack, plan, { machines: [entry], approval, done: `${name} is reachable` });
}
