import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import { ActivityLog, renderBootActivity } from './activity-log.ts';

/**
 * Describes the image pull of a service. Talos reports a service as Preparing during the pull, and only the kernel log
 * shows progress. Returns `undefined` if the log does not mention the pull or cannot be read.
 */
export async function describePull(
  client: Pick<TalosClient, 'dmesg'>,
  service: 'etcd' | 'kubelet',
  options: CallOptions,
): Promise<string | undefined> {
  const log = new ActivityLog();
  await log.listen(client.dmesg({}, options)).catch(() => undefined);
  const work = log.pullOf(`/${service}:`);
  return work === undefined ? undefined : renderBootActivity(work);
}
