import { expect, it } from 'vitest';
import { diffFields } from './diff-fields.ts';

const release = (generation: number, spec: object) => ({
  apiVersion: 'v2',
  kind: 'HelmRelease',
  metadata: { name: 'a', generation },
  spec,
});

it('lists each changed field and hides string Helm values', () => {
  const runs = release(1, { timeout: '5m', values: { admin: 'old', ports: [1, 2] } });
  expect(diffFields(runs, release(2, { timeout: '9m', values: { admin: 'new', ports: [1] } }))).toEqual([
    { field: 'spec.timeout', runs: '5m', wanted: '9m' },
    { field: 'spec.values.admin', runs: '(a text)', wanted: '(a text)' },
    { field: 'spec.values.ports[1]', runs: '2' },
  ]);
});
