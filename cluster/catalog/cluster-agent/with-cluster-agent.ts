import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { clusterAgent } from './cluster-agent.ts';

/** Adds the cluster agent to the platform if the rack file asks for it and has a platform that Rackwright renders. */
export function withClusterAgent(spec: RackSpec): RackSpec {
  const { platform } = spec;
  if (spec.clusterAgent === undefined || platform === undefined || platform.profile === 'cozystack') return spec;
  if ([...platform.with, ...platform.without].includes(clusterAgent.id)) return spec;
  return { ...spec, platform: { ...platform, with: [...platform.with, clusterAgent.id] } };
}
