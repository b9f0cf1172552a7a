import { isDeepStrictEqual } from 'node:util';
import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { machineOf, settingsAfter } from '../../../rack/memory/check-settings.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** Which settings of a rack file a change of settings brings, to all its machines or to some. */
export const broughtTo =
  (machines: readonly MachineSpec[], { isWhole }: { readonly isWhole: boolean }) =>
  (path: string): boolean => {
    const of = machineOf(path);
    if (of !== undefined) return machines.some(({ name }) => name === of.name);
    return isWhole && !/^(talos|kubernetes)\./.test(path);
  };

/** It is remembered what the machines are now: from then on an install of the whole rack goes on with that. */
export function rememberSettings(
  { memory, options }: Pick<OpenRack, 'memory' | 'options'>,
  isBrought: (path: string) => boolean,
): Step {
  const settings = () => settingsAfter(options.rackFile.spec, memory, isBrought);
  return {
    id: 'remember-settings',
    title: 'What the machines are is remembered',
    after: [],
    timeout: minutes(1),
    check: async () =>
      isDeepStrictEqual(memory.lastPlan()?.settings, settings()) ? done : todo('the journal knows the old settings'),
    apply: () =>
      memory.keepApproval({
        plan: 'none',
        by: 'the machines',
        disks: {},
        found: {},
        machines: {},
        settings: settings(),
      }),
  };
}
