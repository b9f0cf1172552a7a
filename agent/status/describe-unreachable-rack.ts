import { type ClusterFacts, isNoResponse, isTimeout } from './cluster-facts.ts';

/** Describes a rack in which no machine responded, claiming no more than the evidence shows. */
export function describeUnreachableRack({
  machines,
  kubernetes,
}: Pick<ClusterFacts, 'machines' | 'kubernetes'>): string {
  const isTimedOut = machines.some(({ talos }) => isTimeout(talos));
  const all = `All ${machines.length} machines are unreachable`;
  if (!isNoResponse(kubernetes))
    return `${all} on the Talos API, but Kubernetes responds: ${isTimedOut ? 'they or the link are slow, or ' : ''}port 50000 is blocked`;
  return isTimedOut
    ? `${all}: requests timed out twice, so their state is unknown`
    : `${all}: they are powered off, or this computer cannot reach their network`;
}
