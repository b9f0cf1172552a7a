import { describe, expect, it } from 'vitest';
import { mentions } from '../../../test/fakes/mentions.ts';
import { ensureKubernetesPath, skewViolation } from './version-skew.ts';

const running = (apiServers: readonly string[], kubelets: readonly string[] = []) => ({
  apiServers: apiServers.map((version, at) => ({ name: `cp-${at + 1}`, version })),
  kubelets: kubelets.map((version, at) => ({ name: `node-${at + 1}`, version })),
});

describe('ensureKubernetesPath', () => {
  it('allows another patch release or the next minor, also during an upgrade', () => {
    for (const to of ['v1.34.0', 'v1.34.5', 'v1.35.0'])
      expect(() => ensureKubernetesPath(running(['v1.34.1']).apiServers, to)).not.toThrow();
    expect(() => ensureKubernetesPath(running(['v1.35.0', 'v1.34.1']).apiServers, 'v1.35.0')).not.toThrow();
  });

  it('names the upgrade path when a minor is skipped', () => {
    expect(() => ensureKubernetesPath(running(['v1.32.4']).apiServers, 'v1.35.0')).toThrow(
      expect.objectContaining({
        code: 'agent/kubernetes-path',
        remedy: expect.stringContaining('v1.33.x, then v1.34.x, then v1.35.x') as string,
      }) as Error,
    );
  });

  it('refuses a minor downgrade, even if only one API server is newer', () => {
    const { apiServers } = running(['v1.34.1', 'v1.35.0']);
    expect(() => ensureKubernetesPath(apiServers, 'v1.34.1')).toThrow(mentions('cp-2', 'v1.35.0', 'v1.34.1'));
  });
});

describe('skewViolation', () => {
  const [apiServer, kubelet] = ['kube-apiserver', 'kubelet'].map((part) => ({ part, on: 'cp-1', to: 'v1.35.0' }));

  it.each([
    { what: apiServer, now: running(['v1.34.1', 'v1.34.1'], ['v1.32.0']), says: undefined },
    { what: apiServer, now: running(['v1.34.1', 'v1.33.1']), says: mentions('cp-2', 'v1.33.1') },
    { what: apiServer, now: running(['v1.34.1'], ['v1.31.9']), says: mentions('node-1', 'v1.31.9') },
    { what: apiServer, now: running(['v1.34.1'], ['v1.36.0']), says: mentions('node-1', 'v1.36.0') },
    { what: kubelet, now: running(['v1.35.0', 'v1.35.0'], ['v1.32.0']), says: undefined },
    { what: kubelet, now: running(['v1.35.0', 'v1.34.1']), says: mentions('cp-2', 'v1.34.1') },
  ])('$what.part with $now', ({ what, now, says }) => {
    const reason = skewViolation(what!, now);
    if (says === undefined) expect(reason).toBeUndefined();
    else expect(reason).toMatch(says);
  });
});
