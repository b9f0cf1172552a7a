import { describe, expect, it } from 'vitest';
import { crdProblems } from '../../test/catalog/crd-problems.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { platformLayers } from '../delivery/layers.ts';
import { renderTree } from '../delivery/render-tree.ts';
import { catalog } from './catalog.ts';

const made = (id: string, kind: string, nodes = 3) =>
  platformLayers(rackWith({ with: [id] }, nodes))
    .flatMap((layer) => (layer.component.id === id ? layer.objects : []))
    .find((one) => one.kind === kind);

/** The fakes accept any values, so only these tests cover what the real charts were observed to need. */
describe('chart workarounds', () => {
  it.each([
    ['oncall', 'creates no Ingress for a host with a port', 'ingress.enabled', false],
    [
      'seaweedfs',
      'gives buckets the S3 endpoint',
      'cosi.endpoint',
      'http://seaweedfs-s3.seaweedfs.svc.cluster.local:8333',
    ],
    ['loki', 'recreates its gateway on a single node', 'gateway.deploymentStrategy.type', 'Recreate'],
    ['loki', 'has a retention period', 'loki.limits_config.retention_period', '336h'],
    ['loki', 'enforces its retention period', 'loki.compactor.retention_enabled', true],
    ['fluent-bit', 'runs on dedicated control planes', 'tolerations', [{ operator: 'Exists' }]],
    [
      'fluent-bit',
      'labels logs with their pod',
      'config.outputs',
      expect.stringContaining("pod=$kubernetes['pod_name']"),
    ],
    ['cilium', 'restarts its agents when a setting changes', 'rollOutCiliumPods', true],
    ['cilium', 'restarts its operator when a setting changes', 'operator.rollOutPods', true],
    ['cilium', 'restarts Envoy when a setting changes', 'envoy.rollOutPods', true],
    ['cilium', 'lets VMs reach Services after KubeVirt was removed', 'socketLB.hostNamespaceOnly', true],
    ['cilium', 'keeps the CNI config of a removed Multus', 'cni.exclusive', false],
    ['oncall', 'keeps its migration Job while Helm waits', 'migrate.ttlSecondsAfterFinished', 3600],
    ['oncall', 'runs its last release', 'image.tag', 'v1.16.11'],
    ['snapshot-controller', 'runs a supported release', 'controller.image.tag', 'v8.6.0'],
    ['snapshot-controller', 'omits the webhook that upstream removed', 'webhook.enabled', false],
    ['local-lvm', 'leaves the snapshot CRDs to their owner', 'crds.csi.volumeSnapshots.enabled', false],
    ['local-lvm', 'does not report the space outside its thin pool', 'storageCapacity', false],
    ['local-zfs', 'leaves the snapshot CRDs to their owner', 'crds.csi.volumeSnapshots.enabled', false],
    ['local-zfs', 'mounts a host path that is writable on Talos', 'zfsNode.encrKeysDir', '/var/openebs/keys'],
    ['local-zfs', 'finds the tools of the Talos extension', 'zfs.bin', '/usr/local/sbin/zfs'],
    ['haproxy', 'runs the LTS release', 'image.tag', '3.4.3'],
    ['redis-operator', 'runs the image of its release', 'image.tag', 'v3.3.5'],
    ['seaweedfs', 'has a COSI driver that restarts after a crash', 'cosi.image', expect.stringMatching(/:v0\.3\.1$/)],
    ['etcd-operator', 'has enough memory to start', 'manager.resources.limits.memory', '512Mi'],
  ])('%s %s', (id, _, path, value) => {
    expect(made(id, 'HelmRelease')).toHaveProperty(`spec.values.${path}`, value);
  });

  it.each([
    ['cilium', ['resources', 'initResources', 'operator.resources', 'envoy.resources']],
    ['metallb', ['controller.resources', 'speaker.resources']],
    ['cert-manager', ['resources', 'webhook.resources', 'cainjector.resources']],
    ['loki', ['singleBinary.resources', 'sidecar.resources', 'lokiCanary.resources']],
    ['loki', ['gateway.resources', 'gateway.metrics.resources', 'memcachedExporter.resources']],
    ['linstor', ['operator.resources']],
    ['snapshot-controller', ['controller.resources']],
    ['seaweedfs', ['cosi.resources', 'cosi.sidecar.resources']],
    ['seaweedfs', ['master.resources', 'volume.resources', 'filer.resources', 's3.resources']],
  ])('%s has memory limits, so Talos does not kill it first', (id, paths) => {
    for (const path of paths) expect(made(id, 'HelmRelease')).toHaveProperty(`spec.values.${path}.limits.memory`);
  });

  it.each([
    ['10.244.0.0/16', '100.65.0.0/16'],
    ['100.65.0.0/16', '100.66.0.0/16'],
  ])('behind Kube-OVN with pods in %s, Cilium takes its own addresses from %s', (podSubnet, own) => {
    const rack = rackWith({ with: ['kube-ovn'] });
    const layer = platformLayers({ ...rack, cluster: { ...rack.cluster, podSubnet } }).find(
      ({ id }) => id === 'cilium',
    );
    expect(layer?.objects.find(({ kind }) => kind === 'HelmRelease')).toMatchObject({
      spec: { values: { ipam: { mode: 'cluster-pool', operator: { clusterPoolIPv4PodCIDRList: [own] } } } },
    });
  });

  it('the Kamaji provider has a version that its metadata lists, and is never pruned', () => {
    const objects = platformLayers(rackWith({ profile: 'full' })).flatMap((layer) => layer.objects);
    expect(objects.find(({ kind }) => kind === 'ControlPlaneProvider')).toMatchObject({
      metadata: { annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' } },
      spec: { version: 'v0.18.0' },
    });
  });

  it('KubeVirt does not deploy the template controllers, whose images are not listed', () => {
    expect(made('kubevirt', 'KubeVirt')).toHaveProperty(
      'spec.configuration.developerConfiguration.disabledFeatureGates',
      expect.arrayContaining(['Template']),
    );
  });

  it('kube-state-metrics series keep the namespace and pod that they describe', () => {
    expect(made('victoria-metrics', 'VMServiceScrape')).toHaveProperty('spec.endpoints.0.honorLabels', true);
  });

  it('Grafana has a volume, unless it may start before storage is ready', () => {
    const objects = platformLayers(rackWith({ profile: 'distro' })).flatMap((layer) => layer.objects);
    expect(objects.find(({ kind }) => kind === 'Grafana')).toHaveProperty(
      'spec.deployment.spec.template.spec.volumes.0.persistentVolumeClaim.claimName',
      'grafana-pvc',
    );
    expect(made('grafana', 'Grafana')).not.toHaveProperty('spec.persistentVolumeClaim');
  });

  it("OnCall does not run the Redis operator's vulnerable default image", () => {
    const image = 'redis:6.2.24-alpine';
    expect(made('oncall', 'RedisFailover')).toMatchObject({ spec: { redis: { image }, sentinel: { image } } });
  });

  it("the Redis operator's group is that of OnCall's Redis, and its CRD stays in its layer", () => {
    const group = made('oncall', 'RedisFailover')?.metadata.labels?.['redis-failover.freshworks.com/operator-group'];
    expect(made('redis-operator', 'HelmRelease')).toMatchObject({
      spec: { upgrade: { crds: 'Skip' }, values: { extraEnvVars: [{ name: 'OPERATOR_GROUP_ID', value: group }] } },
    });
    const layer = platformLayers(rackWith({ with: ['redis-operator'] })).find(({ id }) => id === 'redis-operator');
    expect(layer?.manifest?.url).toMatch(/redisfailovers\.yaml$/);
  });

  it('no image comes from a staging registry, which deletes old images', () => {
    expect(catalog.flatMap(({ images }) => images).filter((image) => image.includes('staging'))).toEqual([]);
  });

  it('the RabbitMQ operator waits for cert-manager, which its webhook needs', () => {
    const layer = platformLayers(rackWith({ profile: 'none', with: ['rabbitmq-operator'] })).find(
      ({ id }) => id === 'rabbitmq-operator',
    );
    expect(layer?.needs).toContain('cert-manager-config');
  });

  it('with linstorTls, controller and satellites get long-lived certificates from one CA', () => {
    const objects =
      platformLayers(rackWith({ linstorTls: true })).find(({ id }) => id === 'linstor-config')?.objects ?? [];
    const certManager = { kind: 'Issuer', name: objects.find(({ kind }) => kind === 'Issuer')?.metadata.name };
    const secured = { spec: { internalTLS: { certManager }, patches: [{ target: { kind: 'Certificate' } }] } };
    expect(objects.filter(({ apiVersion }) => apiVersion === 'piraeus.io/v1')).toMatchObject([secured, secured]);
    expect(objects.flatMap((one) => crdProblems(one) ?? [])).toEqual([]);
    expect(made('linstor', 'LinstorCluster')).not.toHaveProperty('spec.internalTLS');
  });

  it('a git chart runs the image of its tag and is repackaged for each tag', () => {
    const inGit = catalog.filter(({ chart }) => chart?.folder !== undefined);
    expect(inGit).not.toEqual([]);
    for (const { id, chart } of inGit) {
      expect(made(id, 'HelmRelease')).toHaveProperty('spec.values.image.tag', chart?.version);
      expect(made(id, 'HelmChart')).toHaveProperty('spec.reconcileStrategy', 'Revision');
    }
  });

  it('Multus uses the Talos netns path and waits for Cilium, which keeps its CNI config', () => {
    const tree = renderTree(rackWith({ with: ['multus'] }));
    const textOf = (path: string) => tree.find((file) => file.path === `platform/${path}`)?.text;
    expect(textOf('multus/kustomization.yaml')).toMatch(/\/var\/run\/netns[^]*05-cilium\.conflist/);
    expect(textOf('cilium/objects.yaml')).toContain('exclusive: false');
  });

  it('LINSTOR has satellites on control planes that run no workloads', () => {
    expect(made('linstor', 'LinstorCluster')).toMatchObject({
      spec: { tolerations: [{ key: 'node-role.kubernetes.io/control-plane' }] },
    });
  });

  it('LINSTOR suspends I/O without quorum, and its pods are not the first that Talos kills', () => {
    const cluster = made('linstor', 'LinstorCluster');
    expect(JSON.stringify(cluster)).toContain('{"name":"DrbdOptions/Resource/on-no-quorum","value":"suspend-io"}');
    expect(cluster).toHaveProperty('spec.controller.podTemplate.spec.containers.0.resources.limits.memory');
    for (const index of [0, 1])
      expect(made('linstor', 'LinstorSatelliteConfiguration')).toHaveProperty(
        `spec.podTemplate.spec.containers.${index}.resources.limits.memory`,
      );
  });

  it('DRBD verifies with an algorithm that every supported Talos kernel has', () => {
    expect(made('linstor', 'LinstorCluster')).toHaveProperty(
      'spec.properties',
      expect.arrayContaining([{ name: 'DrbdOptions/Net/verify-alg', value: 'crc32c' }]),
    );
  });

  it('the OnCall database does not block draining a single node', () => {
    expect(made('oncall', 'Cluster', 1)).toHaveProperty('spec.enablePDB', false);
  });
});
