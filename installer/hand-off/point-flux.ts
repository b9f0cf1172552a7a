import {
  digList,
  digText,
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
  readAs,
  sourceChanged,
  urlOf,
} from './flux-pointer.ts';

/** `move`: away from a source that we served. `settle`: the end of that. */
type Effect = 'point' | 'move' | 'settle';

/**
 * Flux follows its source and has applied a revision of it. Until that was seen once, every run points it anew, so that a
 * corrected address counts; afterwards where it points is not ours to change. From a source that we served it is moved, and
 * may remove nothing before the new one was seen to hold all of `layerIds`.
 */
export function pointFlux(pointer: FluxPointer, layerIds: readonly string[], kube: UseKube): Step {
  const { source, kustomization } = pointer;
  let isApplied = false;
  return defineStep<Effect>({
    ...handOffStep(source),
    check: (past, signal) =>
      kube(async (client) => {
        const isMoving = isProvisional(await readAs(kustomization, client, signal));
        if (isMoving && !isApplied) return todo<Effect>('to be moved there', { found: 'move' });
        if (!past.confirmed && !isApplied) return todo<Effect>('to be pointed there', { found: 'point' });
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
          ? todo<Effect>('to be left to it', { found: 'settle' })
          : blocked(
              `${urlOf(source)} lacks ${lacking} of the platform: see \`rackwright platform render\` and \`push\``,
            );
      }),
    apply: (effect, signal) =>
      kube(async (client) => {
        const { apiVersion, kind, metadata } = source;
        if (effect === 'settle' && kind !== 'OCIRepository') {
          await client.delete(apiVersion, 'OCIRepository', metadata.name, metadata.namespace, signal);
        }
        await client.apply(source, signal);
        await client.apply(effect === 'move' ? provisional(kustomization) : kustomization, signal);
        isApplied = true;
      }),
  });
}

/** The Kustomization once it has applied what the source has now, and until then what is waited for. */
async function readApplied(
  { source, kustomization }: FluxPointer,
  client: KubeClient,
  signal: AbortSignal,
): Promise<KubeObject | string> {
  const readReady = async (wanted: KubeObject) => {
    const object = await readAs(wanted, client, signal);
    if (object === undefined) return `${nameOf(wanted)} is not there`;
    if (!covers(object['spec'], wanted['spec'])) throw sourceChanged({ wanted: urlOf(source), object: nameOf(object) });
    const is = readiness(object);
    if (is.kind === 'stalled') throw fluxStalled({ reason: is.reason });
    return is.kind === 'waiting' ? is.reason : object;
  };
  const fetching = await readReady(source);
  if (typeof fetching === 'string') return fetching;
  const applying = await readReady(kustomization);
  if (typeof applying === 'string') return applying;
  // Ready may still be said of the revision before this one, or of the source before this one.
  const fetched = revisionOf(fetching);
  if (fetched !== undefined && fetched === revisionOf(applying)) return applying;
  return `${nameOf(kustomization)}: ${fetched ?? 'a revision'} of its source is not applied yet`;
}

/** Whether everything wished stands in what is there; more may. */
function covers(there: unknown, wished: unknown): boolean {
  if (typeof wished !== 'object' || wished === null) return there === wished;
  if (typeof there !== 'object' || there === null) return false;
  return Object.entries(wished).every(([key, value]) => covers((there as Record<string, unknown>)[key], value));
}
