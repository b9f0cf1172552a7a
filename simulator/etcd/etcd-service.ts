import type { Millis } from '../../core/values/millis.ts';
import { pullImages, releaseImage } from '../images/pull-image.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { waitUntilInSync } from '../time/machine-time.ts';
import { pace } from '../time/pace.ts';
import { sleepUnlessAborted } from '../time/sleep-unless-aborted.ts';
import { locateEtcd } from './reach-etcd.ts';

/**
 * Runs the etcd service of a control plane until the signal aborts. It stays `Preparing` until the node is bootstrapped
 * or finds a cluster, which it joins as a learner before being promoted.
 */
export async function runEtcd(node: TalosNode, signal: AbortSignal): Promise<void> {
  const { clock, random, fabric } = node.host;
  const install = node.systemDisk?.install;
  const ca = node.config?.cluster.etcdCa?.crt;
  if (install === undefined || ca === undefined) return;
  const stillOn = (span: Millis) => sleepUnlessAborted(random.around(span), clock, signal);

  const ownId = () => install.etcd?.memberId;

  if (!node.host.time.isInSync) {
    node.setService('etcd', 'Waiting', 'Waiting for time sync');
    if (!(await waitUntilInSync(node.host, signal))) return;
  }
  node.setService('etcd', 'Preparing', 'Running pre state', false);
  if (node.host.pulls && !(await pullImages(node, [releaseImage(node, 'etcd')], signal))) return;
  while (install.etcd === undefined) {
    // Joining locates the cluster through the same endpoints as every other etcd call.
    const cluster = locateEtcd(node) === undefined ? undefined : fabric.etcd.joinable(ca);
    const member = cluster?.addLearner(node.hostname, node.address);
    if (cluster !== undefined && member !== undefined) install.etcd = { clusterId: cluster.id, memberId: member.id };
    else if (!(await stillOn(pace.lookAgain))) return;
  }
  const { clusterId, memberId } = install.etcd;
  const cluster = fabric.etcd.byId(clusterId);
  const member = cluster?.members.get(memberId);
  if (cluster === undefined || member === undefined) {
    node.setService('etcd', 'Failed', 'the member has been permanently removed from the cluster', false);
    return;
  }
  if (install.etcd.isDamaged) {
    node.setService('etcd', 'Waiting', 'Error running Containerd(etcd), going to restart forever', false);
    return;
  }
  node.setService('etcd', 'Starting', 'Starting etcd', false);
  if (!(await stillOn(pace.startEtcd))) return;
  if (!cluster.start(member, node.version)) {
    node.setService('etcd', 'Waiting', 'Error running Containerd(etcd), going to restart forever', false);
    return;
  }
  try {
    node.change({ etcdMemberId: memberId });
    while (member.isLearner && (await stillOn(pace.promoteLearner))) cluster.promote(memberId);
    let wasHealthy: boolean | undefined;
    let ledAt = clock.monotonic();
    do {
      // The member has left the cluster: etcd is stopped and its data is deleted.
      if (ownId() !== memberId) return;
      if (cluster.hasQuorum && cluster.members.has(memberId)) ledAt = clock.monotonic();
      const isHealthy = clock.monotonic() - ledAt < pace.noticeLostQuorum;
      if (isHealthy !== wasHealthy) {
        const message = isHealthy ? 'Health check successful' : 'Health check failed: context deadline exceeded';
        node.setService('etcd', 'Running', message, isHealthy);
      }
      wasHealthy = isHealthy;
    } while (await stillOn(pace.lookAgain));
  } finally {
    member.isUp = false;
  }
}
