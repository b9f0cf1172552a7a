import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { RackMemory } from '../../../rack/memory/rack-memory.ts';

/**
 * Step that marks a machine that lost its config as not installed, so that it can be reinstalled. Its disks are not
 * touched.
 */
export const forgetInstall = (
  name: string,
  memory: Pick<RackMemory, 'installOf' | 'forgetInstall'>,
  after: readonly string[],
): Step => ({
  id: `forget-install/${name}`,
  title: `Allow ${name} to be reinstalled`,
  machine: name,
  after,
  timeout: minutes(1),
  check: async () => (memory.installOf(name).wasStarted ? todo('is recorded as installed') : done),
  apply: () => memory.forgetInstall(name, `${name} has lost its config`),
});
