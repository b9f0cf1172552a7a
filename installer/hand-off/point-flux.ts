import {
  digList,
  digText,
  hasAppliedFlux,
  ignoringBootstrap,
  type KubeClient,
  type KubeObject,
  nameOf,
  readiness,
  revisionOf,
} from '../../cluster/index.ts';
import { blocked, defineStep, done, type Step, todo } from '../../core/plan/step.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { fluxStalled } from '../steps/apply-objects.ts';
import {
  type FluxPointer,
  handOffStep,
  isProvisional,
  provisional,
  readLive,
  sourceChanged,
  urlOf,
} from './flux-pointer.ts';

export interface PointFluxOptions {
  readonly layerIds: readonly string[];
  /** The controllers run in one host-network pod, so those that `flux bootstrap` committed would be a second Flux. */
  readonly isHostPod: boolean;
}

/** `move` switches away from a source that Rackwright served. `settle` completes that move. */
type Effect = 'point' | 'move' | 'settle';

/**
 * Points Flux at its source and waits until it has applied a revision. Until that is confirmed once, every run applies
 * the source again, so a corrected URL takes effect; afterwards Rackwright no longer changes it. When moving from a
 * source that Rackwright served, pruning stays off until the new source is seen to contain all of `layerIds`.
 */
export function pointFlux(pointer: FluxPointer, { layerIds, isHostPod }: PointFluxOptions, kube: UseKube): Step {
  const { source, kustomization } = pointer;
  let isApplied = false;
  return defineStep<Effect>({
    ...handOffStep(source),
    check: (past, signal) =>
      kube(async (client) => {
        const isMoving = isProvisional(await readLive(kustomization, client, signal));
        if (isMoving && !isApplied) return todo<Effect>('still uses the temporary source', { found: 'move' });
        if (!past.confirmed && !isApplied) return todo<Effect>('source not configured yet', { found: 'point' });
        const applied = await readApplied(
          isMoving ? { source, kustomization: provisional(kustomization) } : pointer,
          client,
          signal,
        );
        if (typeof applied === 'string') return blocked(applied);
        if (!isMoving) return done;
        const held = digList(applied, 'status', 'inventory', 'entries').map((one) => digText(one, 'id'));
        const lacking = layerIds.find(
          (id) => !held.includes(`flux-system_${id}_kustomize.toolkit.fluxcd.io_Kustomization`),
        );
        return lacking === undefined
          ? todo<Effect>('pruning not enabled yet', { found: 'settle' })
          : blocked(
              `${urlOf(source)} lacks the platform layer ${lacking}: see \`rackwright platform render\` and \`push\``,
            );
      }),
    apply: (effect, signal) =>
      kube(async (client) => {
        const { apiVersion, kind, metadata } = source;
        if (effect === 'settle' && kind !== 'OCIRepository') {
          await client.delete(apiVersion, 'OCIRepository', metadata.name, metadata.namespace, signal);
        }
        const isIgnoring = isHostPod && !hasAppliedFlux(await readLive(kustomization, client, signal));
        const root = isIgnoring ? ignoringBootstrap(kustomization) : kustomization;
        await client.apply(source, signal);
        await client.apply(effect === 'move' ? provisional(root) : root, signal);
        isApplied = true;
      }),
  });
}

/**
 * Returns the Kustomization once it has applied the source's current revision, and until then the reason for waiting.
 */
async function readApplied(
  { source, kustomization }: FluxPointer,
  client: KubeClient,
  signal: AbortSignal,
): Promise<KubeObject | string> {
  const readReady = async (wanted: KubeObject) => {
    const object = await readLive(wanted, client, signal);
    if (object === undefined) return `${nameOf(wanted)} does not exist`;
    if (!isSuperset(object['spec'], wanted['spec']))
      throw sourceChanged({ wanted: urlOf(source), object: nameOf(object) });
    const is = readiness(object);
    if (is.kind === 'stalled') throw fluxStalled({ reason: is.reason });
    return is.kind === 'waiting' ? is.reason : object;
  };
  const fetching = await readReady(source);
  if (typeof fetching === 'string') return fetching;
  const applying = await readReady(kustomization);
  if (typeof applying === 'string') return applying;
  // The Ready condition may still refer to the previous revision or source.
  const fetched = revisionOf(fetching);
  if (fetched !== undefined && fetched === revisionOf(applying)) return applying;
  return `${nameOf(kustomization)}: ${fetched ?? 'a revision'} of its source is not applied yet`;
}

/** Whether `desired` is a subset of `live`. */
function isSuperset(live: unknown, desired: unknown): boolean {
  if (typeof desired !== 'object' || desired === null) return live === desired;
  if (typeof live !== 'object' || live === null) return false;
  return Object.entries(desired).every(([key, value]) => isSuperset((live as Record<string, unknown>)[key], value));
}
