import { status } from '@grpc/grpc-js';
import type { BootstrapRequest } from '../../talos/gen/machine/machine_pb.ts';
import { Refusal } from '../api/talos-call.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { isTalosAtLeast } from '../node/talos-release.ts';
import { pace } from '../time/pace.ts';
import { readSnapshot } from './etcd-snapshot.ts';

/** Bootstraps etcd on this node or throws a `Refusal`. Preconditions are checked in the same order as in Talos. */
export async function bootstrapEtcd(node: TalosNode, request: BootstrapRequest): Promise<void> {
  const { fabric } = node.host;
  try {
    checkBootstrapAvailable(node);
    await waitForTimeSync(node);
    const { install, ca, source } = validateBootstrap(node, request);
    node.say('service[etcd](Finished): Bootstrap requested');
    const { cluster, member } = fabric.etcd.bootstrap(ca, node.hostname, node.address);
    install.etcd = { clusterId: cluster.id, memberId: member.id };
    if (source !== undefined) fabric.restorePlane(source, cluster.id);
  } catch (refusal) {
    fabric.refusedBootstraps += 1;
    throw refusal;
  }
}

function checkBootstrapAvailable({ config, version, services }: TalosNode): void {
  if (config?.type !== 'controlplane') {
    throw new Refusal(
      config !== undefined && !isTalosAtLeast(version, 13) ? status.FAILED_PRECONDITION : status.UNIMPLEMENTED,
      'bootstrap is only available on control plane nodes',
    );
  }
  if (services.get('cri')?.state !== 'Running') {
    throw new Refusal(status.FAILED_PRECONDITION, 'bootstrap is not available yet');
  }
}

/** Waits for time sync, because the etcd certificates are dated by the node's clock. */
async function waitForTimeSync({ host }: TalosNode): Promise<void> {
  const { clock, time } = host;
  if (!time.isInSync) await clock.sleep(pace.bootstrapClockWait);
  if (!time.isInSync) throw new Refusal(status.FAILED_PRECONDITION, 'time is not in sync yet');
}

function validateBootstrap({ config, systemDisk }: TalosNode, { recoverEtcd, recoverSkipHashCheck }: BootstrapRequest) {
  const install = systemDisk?.install;
  const ca = config?.cluster.etcdCa?.crt;
  if (install === undefined || ca === undefined) {
    throw new Refusal(status.FAILED_PRECONDITION, 'bootstrap is not available yet');
  }
  if (install.etcd !== undefined) throw new Refusal(status.ALREADY_EXISTS, 'etcd data directory is not empty');
  if (!recoverEtcd) return { install, ca };
  if (install.snapshot === undefined) throw new Refusal(status.FAILED_PRECONDITION, 'no snapshot was uploaded');
  return { install, ca, source: readSnapshot(install.snapshot, recoverSkipHashCheck) };
}
