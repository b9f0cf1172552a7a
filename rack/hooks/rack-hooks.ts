import type { Plan } from '../../core/plan/step.ts';
import type { OpenRack } from '../run/open-rack.ts';
import { addHooks } from './add-hooks.ts';
import { callHook } from './call-hook.ts';

/** Adds the rack file's hooks to a plan. */
export function withHooks(plan: Plan, { options, ports, run }: Pick<OpenRack, 'options' | 'ports' | 'run'>): Plan {
  const { rackFile, directory } = options;
  const { name: rack, hooks = [] } = rackFile.spec;
  return addHooks(plan, hooks, {
    clock: ports.clock,
    call: (hook, machine, signal) =>
      callHook(
        hook,
        { hook: hook.name, when: hook.when, rack, run, ...(machine === undefined ? {} : { machine }) },
        ports,
        { directory, signal },
      ),
  });
}
