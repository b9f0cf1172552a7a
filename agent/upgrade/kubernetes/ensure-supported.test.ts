import { expect, it } from 'vitest';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { ensureSupported } from './ensure-supported.ts';

it('refuses a Kubernetes version that the running Talos does not support, and names the supported ones', () => {
  expect(() => ensureSupported('cp-1', 'v1.13.9', 'v1.36.0')).not.toThrow();
  expect(() => ensureSupported('cp-1', 'v1.12.7', 'v1.36.0')).toThrow(
    expect.objectContaining({
      code: 'agent/kubernetes-and-talos',
      remedy: mentioning('v1.30.x', 'v1.35.x'),
    }) as Error,
  );
});
