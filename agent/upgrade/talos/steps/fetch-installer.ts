import { blocked, defineStep, done, type Step, todo } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../../rack/machines/choosing/find-machine.ts';
import { runsTarget, type UpgradeTarget } from '../../../../rack/machines/upgrade-target.ts';
import { hasLifecycle } from '../release/talos-age.ts';

/**
 * The installer image is on the machine. For all machines before the first is drained: a registry that fails in the middle would
 * leave a cluster of two systems.
 */
export function fetchInstaller(
  entry: MachineSpec,
  {
    find,
    talos,
    target,
    after,
  }: { find: FindMachine; talos: ClusterAccess['talos']; target: UpgradeTarget; after: readonly string[] },
): Step {
  const { name } = entry;
  return defineStep<{ readonly isOld: boolean }>({
    id: `fetch/${name}`,
    title: `${name} has the installer of Talos ${target.version}`,
    machine: name,
    after,
    isHarmless: true,
    timeout: minutes(15),
    turn: { of: 'fetch', limit: 10 },
    async check(_past, signal) {
      const observation = await find(entry, signal);
      if (observation.mode === 'maintenance') return blocked('is in maintenance mode, and no machine of the cluster');
      if (runsTarget(observation, target)) return done;
      const isOld = !hasLifecycle(observation.version);
      const images = await talos(entry, (client) =>
        isOld ? client.legacyImages('system', { signal }) : client.images('system', { signal }),
      );
      if (images.some((image) => image.name === target.image)) return done;
      return todo(`does not have ${target.image} yet`, { found: { isOld } });
    },
    apply: ({ isOld }, signal) =>
      talos(entry, async (client) => {
        const wanted = { image: target.image, into: 'system' } as const;
        // An old Talos fetches it once more when it is upgraded. That its registry has it is known from now on.
        if (isOld) await client.legacyPullImage(wanted, { signal });
        // The deadline is for silence: a slow registry is none that has stopped.
        else await client.pullImage(wanted, { signal, deadline: minutes(2) });
      }),
  });
}
