import { expect, it } from 'vitest';
import { ensureSupported } from './ensure-supported.ts';

it('refuses a Kubernetes version that the running Talos does not support, and names the supported ones', () => {
  expect(() => ensureSupported('cp-1', 'v1.13.9', 'v1.36.0')).not.toThrow();
  expect(() => ensureSupported('cp-1', 'v1.12.7', 'v1.36.0')).toThrow(
    expect.objectContaining({
      code: 'agent/kubernetes-and-talos',
      remedy: expect.stringContaining('v1.30.x to v1.35.x') as string,
    }) as Error,
  );
});
