import { describe, expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { diffConfigs } from '../../diff/diff-configs.ts';
import { exampleRequest, exampleSpec } from '../../testing/example-request.ts';
import { trueRandom } from '../../testing/true-random.ts';
import { validateConfig } from '../../validate/validate-config.ts';
import { renderMachineConfig } from '../render-machine-config.ts';
import { fixKnownConfigIssues } from './fix-known-issues.ts';

/** Renders a machine config as an earlier Rackwright version did. */
function earlier(role: 'controlplane' | 'worker', spec = exampleSpec()) {
  const request = exampleRequest(role, spec);
  const now = renderMachineConfig(request);
  const then = now
    .replace('subnet: 10.0.0.0/24', 'advertisedSubnets:\n      - 10.0.0.0/24\n      - "!10.0.0.10/32"')
    .replace(/---\napiVersion: v1alpha1\nkind: TCPProbeConfig\n(?:\w+: .*\n)*/, '');
  return { request, now, then };
}

describe('fixKnownConfigIssues', () => {
  it('updates a config from an earlier version and reports the known issues', () => {
    const { request, now, then } = earlier('controlplane');
    expect(then).toContain('advertisedSubnets');
    const { config, mended, untilReboot } = fixKnownConfigIssues(then, request);
    expect(untilReboot).toEqual([mentioning('etcd', 'VIP')]);
    expect(mended).toEqual([mentioning('etcd', 'VIP'), mentioning('Talos')]);
    expect(diffConfigs(now, config, { minor: 'v1.13', random: trueRandom })).toEqual([]);
    expect(validateConfig(config, { minor: 'v1.13' })).toEqual([]);
    expect(fixKnownConfigIssues(config, request)).toEqual({ config, mended: [], untilReboot: [] });
  });

  it('adds the missing probe to a worker', () => {
    const { request, then } = earlier('worker');
    expect(fixKnownConfigIssues(then, request).mended).toEqual([mentioning('Talos')]);
  });

  it('preserves values that Rackwright did not write', () => {
    const { request, now } = earlier('controlplane', exampleSpec({ network: { gateway: '10.0.0.1' } }));
    const own = now.replace('subnet: 10.0.0.0/24', 'advertisedSubnets:\n      - 10.0.0.0/25');
    expect(own).not.toBe(now);
    expect(fixKnownConfigIssues(own, request)).toEqual({ config: own, mended: [], untilReboot: [] });
  });
});
