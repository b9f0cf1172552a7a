import { minutes } from '../../core/values/millis.ts';
import { spanBetween } from '../../core/values/timestamp.ts';
import type { ObjectStatus } from './read-objects.ts';

export interface LayerNode {
  readonly id: string;
  readonly component: { readonly title: string };
  readonly needs: readonly string[];
}

/** The status of a layer, for display. */
export interface LayerState {
  readonly id: string;
  readonly title: string;
  /** `failed`: needs operator action. `waiting`: blocked by another layer. `busy`: being reconciled. */
  readonly state: 'ready' | 'waiting' | 'busy' | 'failed';
  readonly says: string;
  /** When the blocking object entered its current state, by the cluster's clock. */
  readonly since?: string;
}

/** Computes the state of each layer. A waiting layer reports its first unready dependency and what blocks that one. */
export function evaluatePlatform(
  layers: readonly LayerNode[],
  readings: ReadonlyMap<string, ObjectStatus>,
): readonly LayerState[] {
  const isReady = (id: string) => (readings.get(id)?.kind ?? 'ready') === 'ready';
  const firstNeed = (id: string) => layers.find((one) => one.id === id)?.needs.find((need) => !isReady(need));
  const chainFrom = (id: string, chain: readonly string[] = []): readonly string[] => {
    const need = firstNeed(id);
    return need === undefined || chain.includes(need) ? chain : chainFrom(need, [...chain, need]);
  };
  const states = layers.map(({ id, component }): LayerState => {
    const is = readings.get(id);
    const named = { id, title: component.title };
    if (is === undefined || is.kind === 'ready') return { ...named, state: 'ready', says: '' };
    const chain = chainFrom(id);
    const root = readings.get(chain.at(-1) ?? id);
    const why = root === undefined || root.kind === 'ready' ? '' : root.reason;
    const since = root?.since === undefined ? {} : { since: root.since };
    if (chain.length > 0)
      return {
        ...named,
        ...since,
        state: 'waiting',
        says: `waiting for ${chain.join(', which is waiting for ')}: ${why}`,
      };
    return { ...named, ...since, state: is.kind === 'stalled' ? 'failed' : 'busy', says: why };
  });
  return states.toSorted((one, other) => severity.indexOf(one.state) - severity.indexOf(other.state));
}

const severity: readonly LayerState['state'][] = ['failed', 'busy', 'waiting', 'ready'];

/** Formats a layer's message with its age. Whole minutes only, because a watch prints every line that changes. */
export function formatLayerStatus({ says, since }: LayerState, now: Date): string {
  const count = Math.floor(spanBetween(since, now.toISOString()) / minutes(1));
  return count > 0 ? `${says}, ${count} min` : says;
}
