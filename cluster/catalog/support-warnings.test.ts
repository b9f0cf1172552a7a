import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { supportWarnings } from './support-warnings.ts';

const warningsOf = (platform: object, version: string, day = '2026-12-01') => {
  const rack = rackWith(platform);
  return supportWarnings({ ...rack, kubernetes: { ...rack.kubernetes, version } }, new Date(`${day}T23:59:59Z`));
};

describe('supportWarnings', () => {
  it.each([
    ['v1.32.13', ['flux', 'cert-manager']],
    ['v1.33.0', []],
    ['v1.35.8', []],
    ['v1.36.0', ['cilium']],
  ])('names the components of minimal that do not support %s', (version, ids) => {
    const named =
      warningsOf({}, version, '2026-01-01')
        .join()
        .match(/[a-z-]+(?= \(1\.)/g) ?? [];
    expect(named).toEqual(ids);
  });

  it('warns about Kubernetes from the day after its end of life', () => {
    expect(warningsOf({}, 'v1.34.1', '2026-10-27')).toEqual([]);
    expect(warningsOf({}, 'v1.34.1', '2026-10-28')).toEqual([expect.stringContaining('2026-10-27')]);
  });

  it('warns about a component past its end of life, unless its version is pinned', () => {
    const platform = { with: ['postgres-operator'] };
    expect(warningsOf(platform, 'v1.35.8', '2027-01-01')).toEqual([expect.stringContaining('postgres-operator')]);
    expect(warningsOf({ ...platform, versions: { 'postgres-operator': '0.30.0' } }, 'v1.35.8', '2027-01-01')).toEqual(
      [],
    );
  });

  it.each([
    ['ingress-nginx', {}],
    ['redis-operator', { 'redis-operator': '3.3.0' }],
  ])('warns about an unmaintained %s', (id, versions) => {
    expect(warningsOf({ with: [id], versions }, 'v1.35.8')).toEqual([expect.stringContaining(id)]);
  });

  it('has nothing to say about full on the version of any example', () => {
    const examples = new URL('../../examples/', import.meta.url);
    const versions = readdirSync(examples, { recursive: true, encoding: 'utf8' })
      .filter((path) => /^[^/]+\/rack\.yaml$/.test(path))
      .map(
        (path) =>
          (parse(readFileSync(new URL(path, examples), 'utf8')) as { kubernetes: { version: string } }).kubernetes
            .version,
      );
    expect(versions).not.toEqual([]);
    for (const version of versions)
      expect(warningsOf({ profile: 'full', without: ['ingress-nginx'] }, version)).toEqual([]);
  });
});
