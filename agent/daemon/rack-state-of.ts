import type { RackState } from '../../core/rack-state.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { activeRunOf, type ClusterFacts, responseOf } from '../status/cluster-facts.ts';

export function rackStateOf(facts: ClusterFacts): RackState {
  const nodes = new Map(responseOf(facts.kubernetes)?.nodes.map((node) => [node.name, node]));
  const memory = responseOf(facts.memory);
  return {
    isOperationRunning: activeRunOf(facts) !== undefined,
    isPaused: memory?.paused !== undefined,
    nodes: facts.machines.map(({ name, role, talos }) => {
      const node = nodes.get(name);
      return {
        name,
        role,
        isReachable: responseOf(talos) !== undefined,
        talosVersion: responseOf(talos)?.version,
        isReady: node && node.problem === undefined,
        isCordoned: node?.isCordoned,
        hasFailedUpgrade: node && node.upgradeFailure !== undefined,
        isLocked: memory?.locked.has(name),
      };
    }),
  };
}

/** Leaves out the problems of machines that a running operation has cordoned, which are down on purpose. */
export function withoutPlannedDowntime(lines: readonly StatusLine[], facts: ClusterFacts): readonly StatusLine[] {
  if (activeRunOf(facts) === undefined) return lines;
  const planned = new Set(
    responseOf(facts.kubernetes)
      ?.nodes.filter((node) => node.isCordonedByRackwright === true && node.upgradeFailure === undefined)
      .map(({ name }) => name),
  );
  return lines.filter(({ machines = [] }) => machines.length === 0 || !machines.every((name) => planned.has(name)));
}
