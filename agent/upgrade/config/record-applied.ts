import { isDeepStrictEqual } from 'node:util';
import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { machineOf, settingsAfter } from '../../../rack/memory/check-settings.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/**
 * Returns a predicate for the rack-file paths that a config rollout applies, whether it covers all machines or only
 * some.
 */
export const appliedPaths =
  (machines: readonly MachineSpec[], { isAllMachines }: { readonly isAllMachines: boolean }) =>
  (path: string): boolean => {
    const of = machineOf(path);
    if (of !== undefined) return machines.some(({ name }) => name === of.name);
    return isAllMachines && !/^(talos|kubernetes)\./.test(path);
  };

/** Records the applied rack-file settings in the journal, so that a later `up` accepts them. */
export function recordApplied(
  { memory, options }: Pick<OpenRack, 'memory' | 'options'>,
  isApplied: (path: string) => boolean,
): Step {
  const settings = () => settingsAfter(options.rackFile.spec, memory, isApplied);
  return {
    id: 'remember-settings',
    title: 'Record the applied rack file in the journal',
    after: [],
    timeout: minutes(1),
    check: async () =>
      isDeepStrictEqual(memory.lastPlan()?.settings, settings()) ? done : todo('the journal has the previous values'),
    apply: () =>
      memory.recordApproval({
        plan: 'none',
        by: 'the machines',
        disks: {},
        found: {},
        machines: {},
        settings: settings(),
      }),
  };
}
