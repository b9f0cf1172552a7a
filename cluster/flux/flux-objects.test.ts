import { describe, expect, it } from 'vitest';
import type { FluxSource } from '../../core/rack-spec/rack-spec.ts';
import { crdProblems } from '../../test/catalog/crd-problems.ts';
import { fluxObjects } from './flux-objects.ts';

const oci: FluxSource = {
  kind: 'OCIRepository',
  url: 'oci://10.0.0.2:5000/rack',
  tag: 'v1',
  path: './',
  insecure: false,
};
const git: FluxSource = {
  kind: 'GitRepository',
  url: 'https://git.example/rack.git',
  branch: 'main',
  path: 'clusters/a',
};

describe('fluxObjects', () => {
  it.each([
    ['an OCI artifact', oci],
    ['a plain-HTTP OCI artifact with a secret', { ...oci, insecure: true, secret: 'pull' } satisfies FluxSource],
    ['a git repository', git],
    ['a git repository with a secret', { ...git, secret: 'flux-system' } satisfies FluxSource],
  ])('matches the Flux CRDs for %s', (_, source) => {
    const objects = fluxObjects(source);
    expect(crdProblems(objects.source)).toEqual([]);
    expect(crdProblems(objects.kustomization)).toEqual([]);
  });

  it('detects a field that the Flux CRDs do not define', () => {
    const { source } = fluxObjects(oci);
    expect(crdProblems({ ...source, spec: { ...(source['spec'] as object), tag: 'v1' } })).not.toEqual([]);
  });

  it('uses the same names as flux bootstrap', () => {
    const { source, kustomization } = fluxObjects(git);
    expect(source.metadata).toEqual({ name: 'flux-system', namespace: 'flux-system' });
    expect(kustomization.metadata).toEqual({ name: 'flux-system', namespace: 'flux-system' });
    expect(kustomization['spec']).toMatchObject({ sourceRef: { kind: 'GitRepository', name: 'flux-system' } });
  });

  it('points at the source in the rack file', () => {
    expect(fluxObjects({ ...oci, insecure: true, secret: 'pull' }).source['spec']).toEqual({
      interval: '1m0s',
      url: 'oci://10.0.0.2:5000/rack',
      ref: { tag: 'v1' },
      insecure: true,
      secretRef: { name: 'pull' },
    });
    expect(fluxObjects(git).source['spec']).toMatchObject({ ref: { branch: 'main' } });
  });

  it.each([
    ['./', './'],
    ['.', './'],
    ['clusters/a', './clusters/a'],
    ['./clusters/a', './clusters/a'],
    ['/clusters/a', './clusters/a'],
    ['.hidden', './.hidden'],
  ])('writes the path %s as %s', (path, written) => {
    expect(fluxObjects({ ...git, path }).kustomization['spec']).toMatchObject({ path: written });
  });
});
