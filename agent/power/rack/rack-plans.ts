import { nodeReadiness } from '../../../cluster/index.ts';
import { blocked, done, type Plan, type Step } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import { checkApi } from '../../../installer/steps/check-kubernetes.ts';
import type { MachinePower } from '../../../pxe/index.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { type GracefulShutdown, powerOffStep } from '../../../rack/power/power-off.ts';
import { powerOnStep } from '../../../rack/power/power-on.ts';
import { cordonNode, uncordonNode } from '../../disruption/cordon.ts';
import { waitForReplicas } from '../../disruption/volumes/wait-for-replicas.ts';
import { releaseVolumes } from './release-volumes.ts';

export interface SwitchedMachine {
  readonly entry: MachineSpec;
  readonly power: MachinePower;
  readonly graceful: GracefulShutdown;
}

export interface RackPlan {
  readonly workers: readonly SwitchedMachine[];
  /** Ordered with the etcd leader last. */
  readonly controlPlanes: readonly SwitchedMachine[];
  readonly kube: UseKube;
  readonly clock: Clock;
}

const ids = (steps: Plan): readonly string[] => steps.map(({ id }) => id);

/** Steps that quiesce the cluster before the first machine is powered off. */
function quiescePlan(names: readonly string[], kube: UseKube, first: Plan): Plan {
  const waitForSync = waitForReplicas('volumes-whole', { kube, after: ids(first) });
  const cordons = names.map((name) => cordonNode(name, kube, [waitForSync.id]));
  const released = releaseVolumes(names, { kube, after: ids(cordons) });
  return [
    ...first,
    waitForSync,
    ...cordons,
    released,
    waitForReplicas('volumes-still-whole', { kube, after: [released.id] }),
  ];
}

/**
 * Plan that stops all writes, powers off the workers, then the control planes one at a time. `first` runs before
 * everything else. It is absent when Kubernetes is unreachable or the cluster is already quiesced.
 */
export function rackOffPlan({ workers, controlPlanes, kube, clock }: RackPlan, first: Plan | undefined): Plan {
  const names = [...workers, ...controlPlanes].map(({ entry }) => entry.name);
  const quiet = first === undefined ? [] : quiescePlan(names, kube, first);
  const off = ({ entry, power, graceful }: SwitchedMachine, after: readonly string[]) =>
    powerOffStep({ name: entry.name, power, clock, graceful, after });
  let before = ids(quiet.slice(-1));
  const workersOff = workers.map((one) => off(one, before));
  if (workersOff.length > 0) before = ids(workersOff);
  const controlPlanesOff = controlPlanes.map((one) => {
    const step = off(one, before);
    before = [step.id];
    return step;
  });
  return [...quiet, ...workersOff, ...controlPlanesOff];
}

/**
 * Plan that powers on the control planes, waits for the Kubernetes API, powers on the workers, and uncordons only once
 * the nodes that hold volumes are back.
 */
export function rackOnPlan({ workers, controlPlanes, kube, clock }: RackPlan, hasVolumes: boolean): Plan {
  const on = ({ entry, power }: SwitchedMachine, after: readonly string[]) =>
    powerOnStep({ entry, power, clock, after });
  // Runs in parallel with the power-on steps, so that one dead control plane does not block the rest.
  const api = { ...checkApi({ kube, after: [] }), timeout: minutes(45) };
  const names = [...workers, ...controlPlanes].map(({ entry }) => entry.name);
  const back = waitForNodesReady(names, { kube, clock, after: [api.id] });
  const uncordons = names.map((name) => uncordonNode(name, kube, [back.id]));
  return [
    ...controlPlanes.map((one) => on(one, [])),
    api,
    ...workers.map((one) => on(one, [api.id])),
    back,
    ...uncordons,
    ...(hasVolumes ? [waitForReplicas('volumes-whole', { kube, after: ids(uncordons) })] : []),
  ];
}

/** Large servers take ten minutes to boot. After this long, missing nodes no longer block the others. */
const nodesReadyTimeout: Millis = minutes(20);

function waitForNodesReady(
  names: readonly string[],
  { kube, clock, after }: Pick<RackPlan, 'kube' | 'clock'> & { readonly after: readonly string[] },
): Step {
  let since: Millis | undefined;
  return {
    id: 'nodes-back',
    title: `Wait up to ${scaleTimeout(nodesReadyTimeout) / minutes(1)} minutes for ${plural(names.length, 'node')} to be Ready`,
    after,
    timeout: minutes(45),
    check: (_past, signal) =>
      kube(async (client) => {
        since ??= clock.monotonic();
        const nodes = await client.list('v1', 'Node', undefined, signal);
        const away = nodes.flatMap((node) => {
          const is = nodeReadiness(node);
          return is.kind === 'ready' || !names.includes(node.metadata.name) ? [] : [is.reason];
        });
        return away.length === 0 || clock.monotonic() - since >= scaleTimeout(nodesReadyTimeout)
          ? done
          : blocked(away.join('; '));
      }),
  };
}
