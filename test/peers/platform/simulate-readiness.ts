import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { catalog } from '../../../cluster/catalog/catalog.ts';
import type { ReadyRule } from '../../../cluster/catalog/ready-rule.ts';
import { objectReadiness } from '../../../cluster/delivery/object-readiness.ts';
import { digText, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import type { KubeTransport } from '../../../cluster/kube/wire/kube-transport.ts';
import { Fault } from '../../../core/fault.ts';
import { seconds } from '../../../core/values/millis.ts';
import { definitions } from './stub-charts.ts';

/**
 * Marks pods and the operators' objects as ready, because no containers run here. The real CRDs must accept that
 * status.
 */
export async function simulateReadiness(
  client: KubeClient,
  transport: KubeTransport,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    // Like a kubelet, it tolerates a request that fails.
    await markAllReady(client, transport).catch((thrown: unknown) => {
      if (!(thrown instanceof Fault) || thrown.kind !== 'environment') throw thrown;
    });
    await nodeClock.sleep(seconds(2), signal);
  }
}

async function markAllReady(client: KubeClient, transport: KubeTransport): Promise<void> {
  for (const pod of await client.list('v1', 'Pod')) {
    if (digText(pod, 'status', 'phase') === 'Pending' && pod.metadata.labels?.['broken'] === undefined)
      await start(pod, transport);
  }
  for (const rule of catalog.flatMap(({ ready = [] }) => ready)) {
    // A kind cannot be listed while its CRD is being established.
    for (const object of await client.list(rule.apiVersion, rule.kind).catch(() => [])) {
      if (objectReadiness(object, [rule]).kind !== 'ready') await markReady(object, rule, transport);
    }
  }
}

/** Sets the status of an object so that it satisfies its readiness rule, merged with `more`. */
export function markReady({ metadata }: KubeObject, rule: ReadyRule, transport: KubeTransport, more = {}) {
  const definition = definitions.find(
    (one) =>
      digText(one, 'spec', 'names', 'kind') === rule.kind &&
      rule.apiVersion.startsWith(`${digText(one, 'spec', 'group') ?? ''}/`),
  );
  const conditionFields = {
    status: 'True',
    reason: 'Played',
    message: 'played',
    lastTransitionTime: '2026-01-01T00:00:00Z',
  };
  const status =
    'field' in rule
      ? { [rule.field.replace('status.', '')]: rule.is }
      : { conditions: [{ type: rule.condition, ...conditionFields }] };
  const within = metadata.namespace === undefined ? '' : `/namespaces/${metadata.namespace}`;
  const apart = /"subresources":.{0,300}"status":\{\}/.test(JSON.stringify(definition)) ? '/status' : '';
  return patchStatus(
    `/apis/${rule.apiVersion}${within}/${digText(definition, 'spec', 'names', 'plural') ?? ''}/${metadata.name}${apart}`,
    { ...status, ...more },
    transport,
  );
}

/** Ignores errors, because the pod's owner may have deleted it meanwhile. */
const start = ({ metadata: { namespace = '', name } }: KubeObject, transport: KubeTransport) =>
  patchStatus(
    `/api/v1/namespaces/${namespace}/pods/${name}/status`,
    { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    transport,
  ).catch(() => undefined);

const patchStatus = (path: string, status: object, transport: KubeTransport) =>
  transport.send({
    method: 'PATCH',
    path,
    contentType: 'application/merge-patch+json',
    body: JSON.stringify({ status }),
    what: `report ${path}`,
  });
