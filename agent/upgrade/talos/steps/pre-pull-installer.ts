import { blocked, defineStep, done, type Step, todo } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import type { FindMachine } from '../../../../rack/machines/matching/find-machine.ts';
import { runsTarget, type UpgradeTarget } from '../../../../rack/machines/upgrade-target.ts';
import { ensureSamePlatform } from '../release/ensure-same-platform.ts';
import { hasLifecycleApi } from '../release/talos-version.ts';

/**
 * Pre-pulls the installer image on a machine. This runs on all machines before the first drain, because a registry
 * failure during the upgrade would leave the cluster on two versions.
 */
export function prePullInstaller(
  entry: MachineSpec,
  {
    find,
    talos,
    target,
    after,
  }: { find: FindMachine; talos: ClusterAccess['talos']; target: UpgradeTarget; after: readonly string[] },
): Step {
  const { name } = entry;
  return defineStep<{ readonly usesLegacyImageApi: boolean }>({
    id: `fetch/${name}`,
    title: `Pre-pull the Talos ${target.version} installer on ${name}`,
    machine: name,
    after,
    isHarmless: true,
    timeout: minutes(15),
    turn: { of: 'fetch', limit: 10 },
    async check(_past, signal) {
      const observation = await find(entry, signal);
      if (observation.mode === 'maintenance') return blocked('is in maintenance mode and not part of the cluster');
      if (runsTarget(observation, target)) return done;
      const usesLegacyImageApi = !hasLifecycleApi(observation.version);
      const images = await talos(entry, async (client) => {
        await ensureSamePlatform({ name, image: target.image }, client, signal);
        return usesLegacyImageApi ? client.legacyImages('system', { signal }) : client.images('system', { signal });
      });
      if (images.some((image) => image.name === target.image)) return done;
      return todo(`not pulled yet: ${target.image}`, { found: { usesLegacyImageApi } });
    },
    apply: ({ usesLegacyImageApi }, signal) =>
      talos(entry, async (client) => {
        const wanted = { image: target.image, into: 'system' } as const;
        // Talos before 1.13 pulls the image again during the upgrade, but this proves that the registry has it.
        if (usesLegacyImageApi) await client.legacyPullImage(wanted, { signal });
        // The deadline is an idle timeout, so a slow registry does not trigger it.
        else await client.pullImage(wanted, { signal, deadline: minutes(2) });
      }),
  });
}

/** Pulls the installer unless the machine still has it. Talos deletes an unused image after about an hour. */
export async function ensureInstaller(
  entry: MachineSpec,
  deps: { find: FindMachine; talos: ClusterAccess['talos']; target: UpgradeTarget },
  signal: AbortSignal,
): Promise<void> {
  const { check, apply } = prePullInstaller(entry, { ...deps, after: [] });
  const verdict = await check({ uncertain: false, confirmed: false }, signal);
  if (verdict.kind === 'todo') await apply?.(verdict.found, signal);
}
