import { describe, expect, it } from 'vitest';
import { renderMachineConfig } from '../config/render-machine-config.ts';
import { exampleRequest, exampleSpec } from '../testing/example-request.ts';
import { componentImagesIn, versionOfImage, withComponentImages } from './component-images.ts';

describe('Kubernetes component images in a config', () => {
  it.each(['v1.11.6', 'v1.13.9', 'v1.14.1', 'v1.15.0'])(
    'are set individually without changing anything else: %s',
    (talos) => {
      const config = renderMachineConfig(exampleRequest('controlplane', exampleSpec({ talos })));
      const before = componentImagesIn(config);
      expect(versionOfImage(before['kube-apiserver'] ?? '')).toBe('v1.34.1');
      const image = 'registry.lab/kube-apiserver:v1.35.0';
      const after = withComponentImages(config, { 'kube-apiserver': image });
      expect(componentImagesIn(after)).toEqual({ ...before, 'kube-apiserver': image });
      expect(withComponentImages(after, before)).toBe(withComponentImages(config, {}));
    },
  );

  it('are set without changing a document of an unknown kind', () => {
    const unknown = '---\napiVersion: v1alpha1\nkind: FutureConfig\nimage: kept\n';
    const config = renderMachineConfig(exampleRequest('worker', exampleSpec())) + unknown;
    const after = withComponentImages(config, { kubelet: 'lab/kubelet:v1.35.0' });
    expect([componentImagesIn(after)['kubelet'], after.endsWith(unknown)]).toEqual(['lab/kubelet:v1.35.0', true]);
  });

  it('have their version in the tag before a digest, and none without a tag', () => {
    expect(versionOfImage('lab:5000/kubelet:v1.34.1-slim@sha256:0123')).toBe('v1.34.1-slim');
    expect(versionOfImage('lab:5000/kubelet')).toBeUndefined();
  });
});
