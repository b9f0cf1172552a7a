import type { Component } from '../component.ts';
import { rackwrightNamespace } from './names.ts';

export const clusterAgent: Component & Required<Pick<Component, 'namespace'>> = {
  id: 'cluster-agent',
  title: 'Cluster agent',
  purpose: 'monitors, backs up and [upgrades the cluster from git](cluster-agent.md)',
  note: 'Added automatically when the rack file sets `clusterAgent`.',
  namespace: { name: rackwrightNamespace, privileged: true },
  objects: (facts) => facts.clusterAgent.workload,
  config: (facts) => facts.clusterAgent.desired,
  images: [],
};
