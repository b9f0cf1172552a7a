import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';

/**
 * Whether etcd was asked to bootstrap in this boot and has not run since. Talos replaces the service on that request,
 * along with its event list, so the request is visible only in the kernel log.
 */
export async function isBootstrapRequested(client: Pick<TalosClient, 'dmesg'>, options: CallOptions): Promise<boolean> {
  const log = Buffer.concat(await Array.fromAsync(client.dmesg({}, options))).toString();
  return log.lastIndexOf('service[etcd](Finished): Bootstrap requested') > log.lastIndexOf('service[etcd](Running)');
}
