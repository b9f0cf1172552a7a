import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { PartImages, TalosClient } from '../../../talos/index.ts';
import { hasLifecycle } from '../talos/release/talos-age.ts';
import type { KubernetesDeps } from './kubernetes-site.ts';

type Calls = Pick<TalosClient, 'images' | 'pullImage' | 'legacyImages' | 'legacyPullImage'>;

/** Talos keeps the kubelet beside itself, and everything that Kubernetes runs in another place. */
const placeOf = (part: string) => (part === 'kubelet' ? 'system' : 'cri');

/**
 * The images are on the machine. For all machines before the first change: a registry that fails in the middle would leave parts of
 * Kubernetes that cannot start.
 */
export function fetchImages(
  entry: MachineSpec,
  images: PartImages,
  { cluster, find }: Pick<KubernetesDeps, 'cluster' | 'find'>,
): Step {
  const { name } = entry;
  return defineStep<Missing>({
    id: `fetch/kubernetes/${name}`,
    title: `${name} has the new images of Kubernetes`,
    machine: name,
    after: [],
    timeout: minutes(15),
    turn: { of: 'fetch', limit: 10 },
    async check(_past, signal) {
      const { mode, version } = await find(entry, signal);
      if (mode === 'maintenance') return blocked('is in maintenance mode, and no machine of the cluster');
      const isOld = !hasLifecycle(version);
      const missing = await cluster.talos(entry, (client) => missingOn(client, images, { isOld, signal }));
      if (missing.length === 0) return done;
      return todo(`does not have ${missing.map(([, image]) => image).join(', ')} yet`, { found: { missing, isOld } });
    },
    apply: ({ missing, isOld }, signal) =>
      cluster.talos(entry, async (client) => {
        for (const [part, image] of missing) {
          if (isOld) await client.legacyPullImage({ image, into: placeOf(part) }, { signal });
          // The deadline is for silence: a slow registry is none that has stopped.
          else await client.pullImage({ image, into: placeOf(part) }, { signal, deadline: minutes(2) });
        }
      }),
  });
}

interface Missing {
  /** Parts and their images. */
  readonly missing: readonly (readonly [string, string])[];
  /** Before 1.13 Talos has other calls for images. */
  readonly isOld: boolean;
}

async function missingOn(
  client: Calls,
  images: PartImages,
  { isOld, signal }: Pick<Missing, 'isOld'> & { readonly signal: AbortSignal },
): Promise<Missing['missing']> {
  const list = (place: 'system' | 'cri') =>
    isOld ? client.legacyImages(place, { signal }) : client.images(place, { signal });
  const has = { system: await list('system'), cri: await list('cri') };
  return Object.entries(images).filter(([part, image]) => !has[placeOf(part)].some(({ name }) => name === image));
}
