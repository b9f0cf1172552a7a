import type { ExitCode } from '../core/fault.ts';
import type { Millis } from '../core/values/millis.ts';
import type { Approval } from '../rack/run/approve-plan.ts';
import type { RackOptions, RackPorts } from '../rack/run/open-rack.ts';
import { operate } from '../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../rack/run/run-on-rack.ts';
import { servingPlatform } from './artifact/serving-platform.ts';
import { fullInstall, handOffOutcome, unpreparedPlan } from './plan/full-install.ts';
import { proposeInstall } from './plan/propose-install.ts';
import { ensureNoneJoins } from './plan/refuse-install.ts';
import { withVolumes } from './plan/with-volumes.ts';
import { parseOverrides } from './preflight/override.ts';

export interface UpOptions extends RackOptions {
  readonly approval: Approval;
  readonly discoveryTimeout: Millis;
  /** `CHECK[@MACHINE]=REASON`, as typed. */
  readonly overrides: readonly string[];
}

/**
 * Runs `up`: from a rack file and booting machines to a cluster with its platform. `poolsOf` creates the first storage
 * pools, which is outside the installer. Never throws.
 */
export const runUp = (
  given: UpOptions,
  ports: RackPorts,
  poolsOf: (options: UpOptions) => Pick<RackJob, 'work'>,
): Promise<ExitCode> =>
  runOnRack(
    given,
    ports,
    (options) => servingPlatform(withVolumes(install(options), poolsOf(options))),
    given.discoveryTimeout,
  );

const install = (options: UpOptions): RackJob =>
  operate({
    isFixed: () => true,
    readsVolumes: true,
    async steps(open) {
      parseOverrides(options);
      return unpreparedPlan(open);
    },
    async propose(open) {
      ensureNoneJoins(open);
      const planOf = await fullInstall(open);
      const overrides = parseOverrides(options);
      return proposeInstall(open, { ...options, overrides, planOf, ...handOffOutcome(open) });
    },
  });
