import { isDeepStrictEqual } from 'node:util';
import type { BundleServer, Entry } from '../../../core/oci-content.ts';
import { blocked, defineStep, done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { noKeys } from '../../../rack/access/cluster-access.ts';
import { registryKeyOf } from '../../../talos/index.ts';
import { baseMissing, registryFull } from '../bundle-faults.ts';
import { blobsOf } from '../content.ts';
import { type Catalog, signCatalog } from './catalog.ts';
import { type Registries, type RegistryAccess, readRegistries } from './read-registries.ts';

export interface RegistryUpdate extends Pick<Step, 'id' | 'title' | 'after'> {
  /** Offers the new catalog and its blobs. Without it, the step only waits until the control planes agree. */
  readonly server?: BundleServer | undefined;
  /** Returns what the registries are to hold, given what they hold. */
  readonly change?: (entries: readonly Entry[]) => Promise<readonly Entry[]> | readonly Entry[];
  /** The control planes that must respond. By default all. */
  readonly concerns?: (machine: string) => boolean;
}

/**
 * Changes the content of the registries on the control planes, and waits until each has all of it. Nothing is published
 * unless all of them respond, because an unreachable one may hold a newer catalog.
 */
export function updateRegistries(
  { server, change, concerns = () => true, ...step }: RegistryUpdate,
  deps: RegistryAccess & { readonly clock: Pick<Clock, 'now'> },
): Step {
  let published: Catalog | undefined;
  const waiting: Step<Catalog> = {
    ...step,
    isHarmless: true,
    timeout: minutes(120),
    async check(_past, signal) {
      const { replicas: all, catalog } = await readRegistries(deps, signal);
      const replicas = all.filter(({ machine }) => concerns(machine));
      for (const { machine, status } of replicas)
        if ('why' in status) return blocked(`the registry on ${machine} does not respond: ${status.why}`);
      const newest = (published?.generation ?? 0) > (catalog?.generation ?? 0) ? published : catalog;
      const entries = [...((await change?.(newest?.entries ?? [])) ?? newest?.entries ?? [])];
      if (server !== undefined && !isDeepStrictEqual(entries, newest?.entries ?? [])) {
        ensureBlobs(entries, catalog, server);
        // The time keeps generations growing even if every control plane has lost its disk.
        const generation = Math.max((newest?.generation ?? 0) + 1, deps.clock.now().getTime());
        return todo('the control planes have other content', { found: { generation, entries } });
      }
      if (newest === undefined) return blocked('no control plane has any content: run this command with --bundle');
      const behind = replicas.flatMap((replica) => describeBehind(replica, newest.generation) ?? []);
      return behind.length === 0 ? done : blocked(behind.join('; '));
    },
  };
  if (server === undefined) return defineStep(waiting);
  return defineStep<Catalog>({
    ...waiting,
    async apply(catalog) {
      const secrets = await deps.secrets.read();
      if (secrets === undefined) throw noKeys({ path: deps.secrets.path });
      server.publish(signCatalog(catalog, registryKeyOf(secrets)));
      published = catalog;
    },
  });
}

/** A catalog with a blob that no registry has could never be completed. Fault `installer/bundle-base-missing`. */
function ensureBlobs(entries: readonly Entry[], held: Catalog | undefined, server: BundleServer): void {
  const inRack = new Set(blobsOf(held?.entries ?? []).map(({ digest }) => digest));
  const partial = entries.filter(({ blobs }) =>
    blobs.some(({ digest }) => !inRack.has(digest) && !server.content().has(digest)),
  );
  if (partial.length > 0) throw baseMissing({ names: partial.map(({ name }) => name) });
}

function describeBehind({ machine, status }: Registries['replicas'][number], generation: number): string | undefined {
  if ('why' in status || (status.generation === generation && status.filling === undefined)) return undefined;
  if (status.filling?.generation !== generation) return `${machine} has not started`;
  const { doneBytes, totalBytes, problem, isFull } = status.filling;
  if (isFull) throw registryFull({ machine, why: problem ?? '' });
  return `${machine} has ${Math.floor((100 * doneBytes) / totalBytes)}%${problem === undefined ? '' : ` (${problem})`}`;
}
