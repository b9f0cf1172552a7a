import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { connectKube, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { faultFromResponse } from '../../../cluster/kube/wire/kube-faults.ts';
import { serveKube } from '../../../simulator/kubernetes/kube-server.ts';
import { KubeStore } from '../../../simulator/kubernetes/objects/kube-store.ts';
import { createKubeCredentials } from '../../../test/fakes/kube-credentials.ts';
import { compareManifest } from './inspect-manifests.ts';
import { listDroppedObjects } from './manifest-inventory.ts';

const dns = (image: string, replicas = 2): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'dns', namespace: 'kube-system' },
  spec: { replicas, template: { spec: { containers: [{ name: 'dns', image }] } } },
});

describe('compareManifest', () => {
  let store: KubeStore;
  let client: KubeClient;
  let close: () => Promise<void>;

  beforeAll(async () => {
    store = new KubeStore({ clock: nodeClock });
    const credentials = await createKubeCredentials();
    const { authority, server } = credentials;
    const tls = { certPem: server.crt, keyPem: server.key, clientCaPem: authority.crt };
    const served = await serveKube(store, { address: '127.0.0.1', port: 0, ...tls });
    client = connectKube(await credentials.kubeconfig(served.port));
    close = async () => {
      await client.close();
      await served.close();
    };
  });
  afterAll(() => close());

  const verdict = async (desired: KubeObject) =>
    compareManifest(desired, await client.get('apps/v1', 'Deployment', 'dns', 'kube-system'), client);

  it('creates an object that is missing', async () => {
    const missing = { ...dns('dns:1'), metadata: { name: 'deleted', namespace: 'kube-system' } };
    expect(await compareManifest(missing, undefined, client)).toEqual({ kind: 'behind', object: missing });
  });

  it('reports an object with a changed immutable field instead of failing', async () => {
    const invalid = faultFromResponse({ what: 'apply Job install' } as never, 422, { message: 'field is immutable' });
    expect(await compareManifest(dns('dns:2'), dns('dns:1'), { applyFor: () => Promise.reject(invalid) })).toEqual({
      kind: 'rejected',
      why: expect.stringContaining('field is immutable') as string,
    });
  });

  it('names the existing objects that have left the manifests', async () => {
    const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name: 'system:old' } };
    const keys = [
      '_system__old_rbac.authorization.k8s.io_ClusterRole',
      'kube-system_gone__Secret',
      'kube-system_dns_apps_Deployment',
    ];
    await client.apply(role);
    await client.apply({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'talos-bootstrap-manifests-inventory', namespace: 'kube-system' },
      data: Object.fromEntries(keys.map((key) => [key, ''])),
    });
    expect(await listDroppedObjects([dns('dns:1')], client, new AbortController().signal)).toEqual([
      'ClusterRole system:old',
    ]);
  });

  it('updates objects that Talos still manages, and skips those that another manager has taken over', async () => {
    await client.applyFor('talos', dns('dns:1'), {});
    expect(await verdict(dns('dns:1'))).toEqual({ kind: 'same' });
    const newer = await verdict(dns('dns:2'));
    if (newer.kind !== 'behind') throw new Error(`it is ${newer.kind}`);
    await client.applyFor('talos', newer.object, { isForced: true });
    expect(await verdict(dns('dns:2'))).toEqual({ kind: 'same' });

    const kind = store.kind('apps/v1', 'Deployment');
    store.apply(kind, dns('dns:2', 3), { manager: 'kubectl', force: true });
    expect(await verdict(dns('dns:3'))).toEqual({ kind: 'left', to: 'kubectl' });
    const labels = { 'kustomize.toolkit.fluxcd.io/name': 'network' };
    const live = store.find('apps/v1', 'Deployment', 'dns', 'kube-system')!;
    store.put({ ...live, metadata: { ...live.metadata, labels } });
    expect(await verdict(dns('dns:3'))).toEqual({ kind: 'left', to: 'Flux' });
  });
});
