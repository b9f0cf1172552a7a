import { expect, it } from 'vitest';
import { readConfigFacts } from '../../talos/adopt/index.ts';
import { findOtherSoftware } from './find-managers.ts';

const workload = (image: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'any' },
  spec: { template: { spec: { containers: [{ image }] } } },
});
const machine = (config: string) => ({ facts: readConfigFacts(config), schematicText: undefined });

it('names the tools that manage the nodes, and the add-ons', () => {
  const omni = machine('apiVersion: v1alpha1\nkind: SideroLinkConfig\napiUrl: https://omni.example.com');
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'a', annotations: { 'cluster.x-k8s.io/machine': 'a' } },
  };
  const images = [
    'ghcr.io/home-operations/tuppr:0.1.0',
    'quay.io/cilium/cilium:v1.18.0',
    'ghcr.io/fluxcd/source-controller:v1.7.0',
    'quay.io/argoproj/argocd:v3.1.0',
  ];
  expect(findOtherSoftware([omni], { nodes: [node], workloads: images.map(workload) })).toEqual({
    nodeManagers: ['tuppr', 'Omni', 'Cluster API'],
    addOns: ['Cilium', 'Flux', 'Argo CD'],
  });
});

it('finds nothing in a plain cluster', () => {
  const objects = { nodes: [], workloads: [workload('registry.k8s.io/coredns/coredns:v1.12.0')] };
  expect(findOtherSoftware([machine('machine: {}')], objects)).toEqual({ nodeManagers: [], addOns: [] });
});
