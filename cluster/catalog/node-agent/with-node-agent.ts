import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { nodeAgent } from './node-agent.ts';

/** Adds the node agent to the platform if the rack file sets its image and uses a built-in profile. */
export function withNodeAgent(spec: RackSpec): RackSpec {
  const { platform } = spec;
  if (spec.nodeAgent === undefined || platform === undefined) return spec;
  const isExplicit = [...platform.with, ...platform.without].includes(nodeAgent.id);
  if (isExplicit || ['none', 'cozystack'].includes(platform.profile)) return spec;
  return { ...spec, platform: { ...platform, with: [...platform.with, nodeAgent.id] } };
}
