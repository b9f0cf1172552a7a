import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { RackMemory } from '../../../rack/memory/rack-memory.ts';

/** A machine that has lost its config counts as not installed, so that it may be installed again. Its disks are not touched. */
export const forgetInstall = (
  name: string,
  memory: Pick<RackMemory, 'installOf' | 'forgetInstall'>,
  after: readonly string[],
): Step => ({
  id: `forget-install/${name}`,
  title: `${name} may be installed anew`,
  machine: name,
  after,
  timeout: minutes(1),
  check: async () => (memory.installOf(name).isBegun ? todo('counts as installed') : done),
  apply: () => memory.forgetInstall(name, `${name} has lost its config`),
});
