import { describe, expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { platformLayers } from '../delivery/layers.ts';
import { renderTree } from '../delivery/render-tree.ts';
import { catalog } from './catalog.ts';

const made = (id: string, kind: string, nodes = 3) =>
  platformLayers(rackWith({ with: [id] }, nodes))
    .flatMap((layer) => (layer.component.id === id ? layer.objects : []))
    .find((one) => one.kind === kind);

/** Stand-ins take any values, so only this holds what the real charts were seen to need. */
describe('where a chart would not work as it is', () => {
  it.each([
    ['oncall', 'makes no Ingress for a host with a port', 'ingress.enabled', false],
    [
      'seaweedfs',
      'tells buckets where S3 answers',
      'cosi.endpoint',
      'http://seaweedfs-s3.seaweedfs.svc.cluster.local:8333',
    ],
    ['loki', 'replaces its gateway on a single node', 'gateway.deploymentStrategy.type', 'Recreate'],
  ])('%s %s', (id, _, path, value) => {
    expect(made(id, 'HelmRelease')).toHaveProperty(`spec.values.${path}`, value);
  });

  it('one from git runs the image of its tag, and is packed anew with each tag', () => {
    const inGit = catalog.filter(({ chart }) => chart?.folder !== undefined);
    expect(inGit).not.toEqual([]);
    for (const { id, chart } of inGit) {
      expect(made(id, 'HelmRelease')).toHaveProperty('spec.values.image.tag', chart?.version);
      expect(made(id, 'HelmChart')).toHaveProperty('spec.reconcileStrategy', 'Revision');
    }
  });

  it('Multus finds the pods of Talos and waits for Cilium, which leaves it alone', () => {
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

  it('the database of OnCall lets a single node be drained', () => {
    expect(made('oncall', 'Cluster', 1)).toHaveProperty('spec.enablePDB', false);
  });
});
