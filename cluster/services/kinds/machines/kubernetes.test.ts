import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { rackWith } from '../../../../test/catalog/rack-with.ts';
import { platformFacts } from '../../../catalog/platform-facts.ts';
import { dig, digList, digText, type KubeObject } from '../../../kube/kube-object.ts';
import { orderService } from '../../order-service.ts';
import { clusterSubnets } from './cluster-subnets.ts';

const rack = rackWith({ with: ['kamaji', 'cluster-api', 'etcd-operator', 'kubevirt-cdi'] });

function orderedWith(values: Readonly<Record<string, string>>) {
  const wish = { kind: 'kubernetes', name: 'prod', tenant: 'shop', values: new Map(Object.entries(values)) };
  const { files } = orderService(wish, rack);
  const objectsOf = (end: string): readonly KubeObject[] =>
    parseAllDocuments(files.find(({ path }) => path.endsWith(end))?.text ?? '').map((one) => one.toJS() as KubeObject);
  return {
    flux: objectsOf('flux.yaml'),
    first: objectsOf('first/objects.yaml'),
    own: objectsOf('objects/objects.yaml'),
  };
}

const find = (objects: readonly KubeObject[], kind: string) => objects.find((one) => one.kind === kind);

describe('a cluster of a tenant', () => {
  it('is only applied once its etcd has made the Secrets that Kamaji wants to see', () => {
    const { flux, first, own } = orderedWith({});
    const [before, after] = flux;
    expect(digList(after, 'spec', 'dependsOn')).toContainEqual({ name: before?.metadata.name });
    expect(digText(before, 'spec', 'path')).toMatch(/\/first$/);

    const etcd = find(first, 'EtcdCluster')?.metadata.name ?? '';
    const made = [digText(find(first, 'Certificate'), 'spec', 'secretName'), `${etcd}-operator-client-tls`];
    const named = JSON.stringify(find(own, 'DataStore')).matchAll(/"secretReference":\{"name":"([^"]+)"/g);
    expect(new Set([...named].map(([, name]) => name))).toEqual(new Set(made));
    expect(dig(find(own, 'DataStore'), 'spec', 'endpoints')).toEqual([`${etcd}-client.tenant-shop.svc:2379`]);
  });

  it('has workers of the version of its control plane', () => {
    const { own } = orderedWith({ version: 'v1.33.5', workers: '7' });
    expect(digText(find(own, 'KamajiControlPlane'), 'spec', 'version')).toBe('1.33.5');
    const workers = find(own, 'MachineDeployment');
    expect([dig(workers, 'spec', 'replicas'), digText(workers, 'spec', 'template', 'spec', 'version')]).toEqual([
      7,
      'v1.33.5',
    ]);
    expect(JSON.stringify(find(own, 'KubevirtMachineTemplate'))).toContain('container-disk:v1.33.5"');
  });

  it('gets its network from Flux here, by its own kubeconfig', () => {
    const release = find(orderedWith({}).own, 'HelmRelease');
    expect(release?.metadata.namespace).toBe('tenant-shop');
    expect(dig(release, 'spec', 'kubeConfig')).toEqual({ secretRef: { name: 'kubernetes-prod-kubeconfig' } });
    expect(dig(release, 'spec', 'chartRef', 'namespace')).toBe('flux-system');
  });
});

describe('subnets of a cluster of a tenant', () => {
  const facts = platformFacts(rack, []);

  it.each([
    ['those that are usual', {}, '10.243.0.0/16'],
    ['others where pods here have the usual ones', { podSubnet: '10.243.0.0/16' }, '172.28.0.0/16'],
    [
      'others where Services here get addresses in them',
      { serviceAddresses: ['10.95.0.7-10.95.0.9'] },
      '172.28.0.0/16',
    ],
    [
      'others where machines have theirs in them',
      { podSubnet: '172.16.0.0/12', controlPlanes: ['10.243.0.11'] },
      '192.168.0.0/17',
    ],
  ])('are %s', (_, changed, pods) => {
    expect(clusterSubnets({ ...facts, ...changed })[0]).toBe(pods);
  });
});
