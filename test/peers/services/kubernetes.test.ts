import { beforeAll, describe, expect, it } from 'vitest';
import { dig, digList, digText, type KubeObject, parseManifests } from '../../../cluster/index.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

beforeAll(async () => {
  await buildHelm();
});

async function orderedWith(values: Readonly<Record<string, string>>) {
  const flux = serviceInstance('kubernetes', values);
  return {
    flux,
    first: await renderReleases(flux.slice(0, -1), fullRack),
    own: await renderReleases(flux.slice(-1), fullRack),
  };
}

const find = (objects: readonly KubeObject[], kind: string) => objects.find((one) => one.kind === kind);

describe('a tenant cluster', () => {
  it('is applied only after its etcd has created the Secrets that Kamaji needs', async () => {
    const { flux, first, own } = await orderedWith({});
    const [before, after] = flux;
    expect(digList(after, 'spec', 'dependsOn')).toContainEqual({ name: before?.metadata.name });
    expect(digText(before, 'spec', 'path')).toMatch(/\/first$/);

    const etcd = find(first, 'EtcdCluster')?.metadata.name ?? '';
    const made = [digText(find(first, 'Certificate'), 'spec', 'secretName'), `${etcd}-operator-client-tls`];
    const named = JSON.stringify(find(own, 'DataStore')).matchAll(/"secretReference":\{"name":"([^"]+)"/g);
    expect(new Set([...named].map(([, name]) => name))).toEqual(new Set(made));
    expect(dig(find(own, 'DataStore'), 'spec', 'endpoints')).toEqual([`${etcd}-client.tenant-shop.svc:2379`]);
  });

  it('has workers with the version of its control plane', async () => {
    const { own } = await orderedWith({ version: 'v1.33.5', workers: '7' });
    expect(digText(find(own, 'KamajiControlPlane'), 'spec', 'version')).toBe('1.33.5');
    const workers = find(own, 'MachineDeployment');
    expect([dig(workers, 'spec', 'replicas'), digText(workers, 'spec', 'template', 'spec', 'version')]).toEqual([
      7,
      'v1.33.5',
    ]);
    expect(JSON.stringify(find(own, 'KubevirtMachineTemplate'))).toContain('container-disk:v1.33.5"');
  });

  it('removes the kubelet settings that workers older than 1.35 reject', async () => {
    expect(dig(find((await orderedWith({})).own, 'KamajiControlPlane'), 'spec', 'kubelet')).toEqual({
      cgroupfs: 'systemd',
      configurationJSONPatches: [
        { op: 'remove', path: '/crashLoopBackOff' },
        { op: 'remove', path: '/imagePullCredentialsVerificationPolicy' },
      ],
    });
  });

  it('gets a new machine template when its workers change, because templates are immutable', async () => {
    const [small, large] = [await orderedWith({}), await orderedWith({ type: 'u1.large' })];
    const name = find(large.own, 'KubevirtMachineTemplate')?.metadata.name;
    expect(name).not.toBe(find(small.own, 'KubevirtMachineTemplate')?.metadata.name);
    expect(find(large.own, 'MachineDeployment')).toHaveProperty('spec.template.spec.infrastructureRef.name', name);
  });

  it('boots workers of a version without an image from the newest image', async () => {
    const { own } = await orderedWith({ version: 'v1.35.8' });
    expect(JSON.stringify(find(own, 'KubevirtMachineTemplate'))).toContain('container-disk:v1.34.1"');
  });

  it('gets the CSI driver and a default StorageClass on replicated volumes', async () => {
    const { own } = await orderedWith({});
    const set = find(own, 'ClusterResourceSet');
    expect(dig(set, 'spec', 'clusterSelector', 'matchLabels')).toEqual(find(own, 'Cluster')?.metadata.labels);
    const name = digText(digList(set, 'spec', 'resources')[0], 'name');
    const source = own.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === name);
    const inside = parseManifests(digText(source, 'data', 'objects.yaml') ?? '', 'objects.yaml');
    expect(find(inside, 'StorageClass')).toMatchObject({
      provisioner: find(inside, 'CSIDriver')?.metadata.name,
      parameters: { infraStorageClassName: 'replicated' },
    });
    expect(inside.map(({ kind }) => kind)).toContain('DaemonSet');
  });

  it('opens the node ports of its workers, and no other, to its load balancers', async () => {
    const { own } = await orderedWith({});
    const policy = own.find(({ kind, metadata }) => kind === 'CiliumNetworkPolicy' && metadata.name.endsWith('-lb'));
    expect(dig(policy, 'spec')).toMatchObject({
      endpointSelector: { matchLabels: { 'cluster.x-k8s.io/cluster-name': 'kubernetes-prod' } },
      ingress: [
        { toPorts: [{ ports: ['TCP', 'UDP'].map((protocol) => ({ port: '30000', endPort: 32_767, protocol })) }] },
      ],
    });
    expect(JSON.stringify(own)).toContain('--cluster-name=kubernetes-prod"');
  });

  it("gets its CNI from the host cluster's Flux, through its own kubeconfig", async () => {
    const release = find((await orderedWith({})).own, 'HelmRelease');
    expect(release?.metadata.namespace).toBe('tenant-shop');
    expect(dig(release, 'spec', 'kubeConfig')).toEqual({ secretRef: { name: 'kubernetes-prod-kubeconfig' } });
    expect(dig(release, 'spec', 'chartRef', 'namespace')).toBe('flux-system');
  });
});
