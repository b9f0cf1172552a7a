import { describe, expect, it } from 'vitest';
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
  ])('%s %s', (id, _, path, value) => {
    expect(made(id, 'HelmRelease')).toHaveProperty(`spec.values.${path}`, value);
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

  it('the OnCall database does not block draining a single node', () => {
    expect(made('oncall', 'Cluster', 1)).toHaveProperty('spec.enablePDB', false);
  });
});
