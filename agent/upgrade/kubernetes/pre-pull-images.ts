import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { ComponentImages, TalosClient } from '../../../talos/index.ts';
import { hasLifecycleApi } from '../talos/release/talos-version.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';

type Calls = Pick<TalosClient, 'images' | 'pullImage' | 'legacyImages' | 'legacyPullImage'>;

/** The containerd namespace of an image: `system` for the kubelet, and `cri` for everything that Kubernetes runs. */
const namespaceOf = (part: string) => (part === 'kubelet' ? 'system' : 'cri');

/**
 * Pre-pulls the Kubernetes images on a machine. This runs on all machines before the first change, because a registry
 * failure during the upgrade would leave components unable to start.
 */
export function prePullImages(
  entry: MachineSpec,
  images: ComponentImages,
  { cluster, find }: Pick<KubernetesDeps, 'cluster' | 'find'>,
): Step {
  const { name } = entry;
  return defineStep<Missing>({
    id: `fetch/kubernetes/${name}`,
    title: `Pre-pull Kubernetes images on ${name}`,
    machine: name,
    after: [],
    timeout: minutes(15),
    turn: { of: 'fetch', limit: 10 },
    async check(_past, signal) {
      const { mode, version } = await find(entry, signal);
      if (mode === 'maintenance') return blocked('is in maintenance mode and not part of the cluster');
      const usesLegacyImageApi = !hasLifecycleApi(version);
      const missing = await cluster.talos(entry, (client) => missingOn(client, images, { usesLegacyImageApi, signal }));
      if (missing.length === 0) return done;
      return todo(`not pulled yet: ${missing.map(([, image]) => image).join(', ')}`, {
        found: { missing, usesLegacyImageApi },
      });
    },
    apply: ({ missing, usesLegacyImageApi }, signal) =>
      cluster.talos(entry, async (client) => {
        for (const [part, image] of missing) {
          if (usesLegacyImageApi) await client.legacyPullImage({ image, into: namespaceOf(part) }, { signal });
          // The deadline is an idle timeout, so a slow registry does not trigger it.
          else await client.pullImage({ image, into: namespaceOf(part) }, { signal, deadline: minutes(2) });
        }
      }),
  });
}

interface Missing {
  /** Pairs of component and image. */
  readonly missing: readonly (readonly [string, string])[];
  /** Talos before 1.13 has a different image API. */
  readonly usesLegacyImageApi: boolean;
}

async function missingOn(
  client: Calls,
  images: ComponentImages,
  { usesLegacyImageApi, signal }: Pick<Missing, 'usesLegacyImageApi'> & { readonly signal: AbortSignal },
): Promise<Missing['missing']> {
  const list = (place: 'system' | 'cri') =>
    usesLegacyImageApi ? client.legacyImages(place, { signal }) : client.images(place, { signal });
  const has = { system: await list('system'), cri: await list('cri') };
  return Object.entries(images).filter(([part, image]) => !has[namespaceOf(part)].some(({ name }) => name === image));
}
