import { digText } from '../../../cluster/index.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { resourceKinds } from '../../../talos/index.ts';
import { findReadyApiServers } from '../../power/reboot/bypass-vip.ts';

export interface VipFacts {
  /** The control planes that have the VIP on a link. */
  readonly holders: readonly string[];
  /** The control planes that timed out, and so may hold the VIP too. */
  readonly timedOut?: readonly string[];
  /** The Kubernetes API is ready at the VIP. */
  readonly isServed?: boolean;
  /** The Kubernetes API timed out at the VIP, as opposed to refusing the request. */
  readonly isVipTimedOut?: boolean;
  /** If the Kubernetes API is unreachable at the VIP: the control planes that serve it at their own addresses. */
  readonly servedDirectlyBy: readonly string[];
}

/**
 * Reads which control planes hold the VIP and whether Kubernetes responds there. An unreachable machine does not count
 * as a holder.
 */
export async function inspectVip(
  { cluster, options: { rackFile, stop } }: OpenRack,
  controlPlanes: readonly MachineSpec[],
): Promise<VipFacts> {
  const has = (entry: MachineSpec) =>
    cluster
      .talos(entry, (client) => client.cosiList(resourceKinds.addressStatuses, { signal: stop }))
      .then(
        (all) => all.some(({ spec }) => digText(spec, 'address')?.split('/')[0] === rackFile.spec.network.vip),
        falseUnlessTimeout,
      );
  const [held, isServed, serving] = await Promise.all([
    Promise.all(controlPlanes.map(has)),
    cluster.kube((client) => client.readyz(stop)).catch(falseUnlessTimeout),
    findReadyApiServers(cluster, controlPlanes, stop),
  ]);
  return {
    holders: controlPlanes.filter((_, at) => held[at] === true).map(({ name }) => name),
    timedOut: controlPlanes.filter((_, at) => held[at] === 'timeout').map(({ name }) => name),
    isServed: isServed === true,
    isVipTimedOut: isServed === 'timeout',
    servedDirectlyBy: isServed === true ? [] : serving.map(({ name }) => name),
  };
}

const falseUnlessTimeout = (thrown: unknown): false | 'timeout' => faultFrom(thrown).isTimeout && 'timeout';
